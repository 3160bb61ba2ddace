package org.bolabaden.outrider.features.dns.update;

import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.features.dns.records.DesiredRecords;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZonePlanner;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.support.http.VertxHttpClient;

/**
 * Withdraws the records of another node that leaves the fleet and cannot withdraw them itself. The last record of a
 * name stays.
 */
public record RemovedNodeCleanup(String name, Consumer<ZoneChange> made) implements ZoneReconciler.Listener {
    private static final Set<ZoneChange.Purpose> OF_PEER =
            Set.of(ZoneChange.Purpose.ANNOUNCE_PEER, ZoneChange.Purpose.WITHDRAW_PEER);

    /**
     * Deletes the removed node's DNS records. Returns those that had to stay, because this node has no record of their
     * name.
     *
     * @param own this node's name
     * @throws ZoneException when the zone cannot be read or changed
     */
    public List<ZoneRecord> withdraw(DnsSettings settings, String own, Map<String, String> environment, Vertx vertx)
            throws ZoneException, InterruptedException {
        VertxHttpClient http = DnsRecordsStage.httpClient(vertx);
        DesiredRecords desired = new DesiredRecordsInput(false, Optional.empty(), Map.of(), Set.of(name))
                .desired(own, settings, new PublicIpFinder(http).find(settings.address(), settings.types()));
        return new ZoneReconciler(
                        DnsZoneClient.of(settings, environment, http),
                        settings.names(),
                        () -> desired,
                        RemovedNodeCleanup::plan,
                        this)
                .run().stream()
                        .flatMap(set -> set.observed().stream())
                        .filter(record -> record.mark().isOf(name))
                        .toList();
    }

    /** Plans only the changes to the removed node's DNS records. This node's own records are left to its sidecar. */
    private static List<RecordSetPlan> plan(DesiredRecords desired, List<ZoneRecord> observed) {
        return ZonePlanner.plan(desired, observed).stream()
                .map(plan -> new RecordSetPlan(
                        plan.key(),
                        plan.state(),
                        plan.reason(),
                        plan.changes().stream()
                                .filter(change -> OF_PEER.contains(change.purpose()))
                                .toList()))
                .toList();
    }

    @Override
    public void read(List<DnsStatus.OfSet> sets) {
        // Readings of the zone are not reported, only changes to it.
    }

    @Override
    public void made(ZoneChange change) {
        made.accept(change);
    }
}
