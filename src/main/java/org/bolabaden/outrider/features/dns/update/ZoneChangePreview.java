package org.bolabaden.outrider.features.dns.update;

import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.features.dns.records.DesiredRecord;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.DuplicateNodeNameResolver;
import org.bolabaden.outrider.support.http.VertxHttpClient;

/** Computes the changes that would be made to the DNS zone now, without making them. */
public final class ZoneChangePreview {
    private ZoneChangePreview() {}

    /**
     * Finds the address, asks the proxies once, reads the zone and plans.
     *
     * @param node this node's name
     * @param drained whether this node is drained
     * @param deadEdge says why the sidecar takes its proxies for dead; asked only if their check has no URL
     * @throws ZoneException when the zone cannot be read
     * @throws InterruptedException when the thread is asked to stop
     */
    public static DnsStatus of(
            DnsSettings settings,
            String node,
            boolean drained,
            Supplier<Optional<String>> deadEdge,
            Map<String, String> environment,
            Vertx vertx)
            throws ZoneException, InterruptedException {
        VertxHttpClient http = DnsRecordsStage.httpClient(vertx);
        DnsZoneClient zone = DnsZoneClient.of(settings, environment, http);
        Map<RecordType, DesiredRecord> addresses = new PublicIpFinder(http).find(settings.address(), settings.types());
        Optional<String> edge = settings.withdrawal().edge().flatMap(check -> {
            try (LocalProxyProbe proxies = new LocalProxyProbe(check, deadEdge, _ -> {})) {
                return proxies.fault();
            }
        });
        DesiredRecordsInput input = new DesiredRecordsInput(drained, edge, Map.of(), Set.of());
        List<DnsStatus.OfSet> sets = ZoneReconciler.readAndPlan(
                zone,
                settings.names(),
                input.desired(node, settings, addresses),
                (desired, observed) ->
                        new DuplicateNodeNameResolver().plan(desired, observed, Instant.now(), settings.interval()));
        return new DnsStatus(
                zone.toString(), sets, Optional.of(Instant.now()), Optional.empty(), Optional.empty(), edge);
    }
}
