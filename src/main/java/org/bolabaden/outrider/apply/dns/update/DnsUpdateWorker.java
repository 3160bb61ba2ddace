package org.bolabaden.outrider.apply.dns.update;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.dns.DesiredRecord;
import org.bolabaden.outrider.apply.dns.DnsStatus;
import org.bolabaden.outrider.apply.dns.DuplicateNodeNameResolver;
import org.bolabaden.outrider.apply.dns.ProviderBackoff;
import org.bolabaden.outrider.apply.dns.RecordSetPlan.Standing;
import org.bolabaden.outrider.apply.dns.ZoneChange;
import org.bolabaden.outrider.config.registry.settings.DnsSettings;
import org.bolabaden.outrider.config.registry.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The thread that maintains the DNS records for one set of settings. It reads the zone at every interval, and at once
 * when this node is drained or undrained, its proxies die or recover, or a peer has been dead for long enough. After a
 * failure it retries without end, with growing pauses.
 */
final class DnsUpdateWorker implements ZoneReconciler.Witness, AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration UNTIL_OTHERS_DECIDE = Duration.ofSeconds(2);
    private static final Duration UNTIL_CERTIFICATES_ARE_KNOWN = Duration.ofMillis(100);
    private static final Duration AFTER_A_BUG = Duration.ofMinutes(1);
    // The thread counts as stuck if one iteration takes longer. An iteration reads the zone up to ten times, each time with
    // several calls of up to ten seconds.
    private static final Duration MAX_TURN = Duration.ofMinutes(15);
    // Echo services belong to other people, so they are asked only every fifth interval, or sooner while they disagree.
    private static final int INTERVALS_AN_ADDRESS_HOLDS = 5;
    // Another node is assumed to need at least this long between readings of the zone. With a short interval, the
    // reading itself takes longer than the pause.
    private static final Duration MIN_REST_OF_OTHERS = Duration.ofSeconds(3);
    private static final double SPREAD = 0.1;

    private final DnsSettings settings;
    private final DnsRecordsStage.Seams seams;
    private final Tools tools;
    private final DnsEvents reports;
    private final PeriodicWorker worker;
    private volatile DnsStatus status;
    private Map<RecordType, DesiredRecord> addresses = Map.of();
    private Deadline addressesUntil = Deadline.now();
    private int failures;
    // When the DNS zone is updated next, and the inputs behind the last update, such as whether this node was drained.
    // If they change, the update runs early, unless "lastInput" was cleared because the provider asked for a pause.
    private Deadline nextPass = Deadline.now();
    private Optional<DesiredRecordsInput> known = Optional.empty();

    /** The collaborators of a {@link DnsUpdateWorker}. */
    record Tools(
            DnsZoneClient zone,
            DuplicateNodeNameResolver namesakes,
            PublicIpFinder finder,
            Optional<LocalProxyHealthCheck> edge,
            MissingCertificateCheck unserved,
            Supplier<DnsRecordsStage.Belonging> belonging,
            EventSink events,
            InstantSource clock,
            DnsMetrics counts) {}

    /** Creates the worker and starts its thread. */
    DnsUpdateWorker(DnsSettings settings, DnsRecordsStage.Seams seams, Tools tools) {
        this.settings = settings;
        this.seams = seams;
        this.tools = tools;
        this.reports = new DnsEvents(tools.events());
        this.status = DnsStatus.starting(tools.zone().toString());
        this.worker = new PeriodicWorker("dns", MAX_TURN, AFTER_A_BUG, TICK, this::turn, this::failed);
        worker.start();
    }

    private void failed(Throwable bug) {
        tools.events().emit(Event.error("dns_fault").reason(bug.toString()));
        tools.counts().count("failure");
    }

    DnsSettings settings() {
        return settings;
    }

    DnsStatus status() {
        return status;
    }

    ThreadHeartbeat pulse() {
        return worker.heartbeat();
    }

    private DesiredRecordsInput currentInput() {
        return new DesiredRecordsInput(
                seams.drained().getAsBoolean(),
                tools.edge().flatMap(LocalProxyHealthCheck::dead),
                unpublished(),
                DesiredRecordsInput.dead(
                        settings, seams.deadSince().get(), tools.clock().instant()));
    }

    /** Returns the names for which this node is to have no record, each with the reason. */
    private Map<String, String> unpublished() {
        return tools.belonging().get() == DnsRecordsStage.Belonging.REMOVED
                ? settings.names().stream()
                        .collect(Collectors.toMap(
                                name -> name, _ -> "this node was removed from the fleet", (one, _) -> one))
                : tools.unserved().among(settings.names()).orElse(Map.of());
    }

    /** Updates the zone when the interval is over, or sooner if the inputs have changed. */
    private Duration turn() throws InterruptedException {
        if (tools.unserved().among(settings.names()).isEmpty()
                || tools.belonging().get() == DnsRecordsStage.Belonging.UNKNOWN) {
            return UNTIL_CERTIFICATES_ARE_KNOWN;
        }
        DesiredRecordsInput now = currentInput();
        if (nextPass.hasPassed() || known.filter(before -> !before.equals(now)).isPresent()) {
            known = Optional.of(now);
            Duration rest = Collections.max(List.of(updateZone(), leastPause()));
            nextPass = Deadline.after(rest);
        }
        return Collections.min(List.of(TICK, nextPass.remaining()));
    }

    /**
     * Returns the minimum pause between passes. The provider's rate limit is shared by all nodes: the peers, or the
     * owners of the records if those are more.
     */
    private Duration leastPause() {
        int seen = (int) status.sets().stream()
                .flatMap(set -> set.observed().stream())
                .flatMap(record -> record.mark().node().stream())
                .distinct()
                .count();
        return tools.zone()
                .leastPause(
                        settings.names().size(), Math.max(seen, seams.nodes().getAsInt()));
    }

    /**
     * Returns how long to wait for another machine with this node's name to notice a change to its DNS record: one and
     * a half times the pause between readings of the zone, assuming the same settings.
     */
    private Duration timeToAnswer() {
        Duration rest = Collections.max(List.of(settings.interval(), leastPause(), MIN_REST_OF_OTHERS));
        return rest.plus(rest.dividedBy(2));
    }

    private Duration updateZone() throws InterruptedException {
        findAddresses();
        try {
            return settled(new ZoneReconciler(
                            tools.zone(),
                            settings.names(),
                            () -> currentInput().wanted(seams.node(), settings, addresses),
                            (desired, observed) -> tools.namesakes()
                                    .plan(desired, observed, tools.clock().instant(), timeToAnswer()),
                            this)
                    .run());
        } catch (ZoneException failed) {
            return failed(failed);
        }
    }

    private void findAddresses() throws InterruptedException {
        boolean complete =
                settings.types().stream().allMatch(type -> addresses.get(type) instanceof DesiredRecord.Present);
        boolean local = !(settings.address() instanceof DnsSettings.AddressSource.Echo);
        if (local || !complete || addressesUntil.hasPassed()) {
            addresses = tools.finder().find(settings.address(), settings.types());
            addressesUntil = Deadline.after(settings.interval().multipliedBy(INTERVALS_AN_ADDRESS_HOLDS));
        }
    }

    private Duration settled(List<DnsStatus.OfSet> sets) {
        failures = 0;
        reports.recovered();
        reports.stand(sets);
        show(sets, Optional.empty());
        Set<Standing> standings =
                sets.stream().map(set -> set.plan().standing()).collect(Collectors.toSet());
        boolean refused = standings.contains(Standing.REFUSED) || standings.contains(Standing.UNKNOWN);
        tools.counts().count(refused ? "refused" : "success");
        // Add jitter, so that nodes that started together do not keep calling the provider together.
        double factor = 1 + SPREAD * (2 * ThreadLocalRandom.current().nextDouble() - 1);
        return standings.contains(Standing.WAITING)
                ? UNTIL_OTHERS_DECIDE
                : Duration.ofMillis((long) (settings.interval().toMillis() * factor));
    }

    private Duration failed(ZoneException failure) {
        failures++;
        tools.counts().count("failure");
        String why = String.valueOf(failure.getMessage());
        reports.failed(why);
        Instant since = status.trouble().map(DnsStatus.Fault::since).orElseGet(tools.clock()::instant);
        show(status.sets(), Optional.of(new DnsStatus.Fault(since, why)));
        if (failure.retryAfter().isPresent()) {
            // A provider that asked for a pause is not called earlier, even if the inputs change.
            known = Optional.empty();
        }
        return ProviderBackoff.after(
                failures, failure.retryAfter(), ThreadLocalRandom.current().nextDouble());
    }

    private void show(List<DnsStatus.OfSet> sets, Optional<DnsStatus.Fault> trouble) {
        Optional<Instant> looked = trouble.isPresent()
                ? status.looked()
                : Optional.of(tools.clock().instant());
        status = new DnsStatus(
                status.provider(),
                sets,
                looked,
                status.lastChange(),
                trouble,
                tools.edge().flatMap(LocalProxyHealthCheck::dead));
    }

    @Override
    public void read(List<DnsStatus.OfSet> sets) {
        show(sets, status.trouble());
    }

    @Override
    public void made(ZoneChange change) {
        reports.made(change);
        status = status.after(new DnsStatus.Made(tools.clock().instant(), change.words(), change.reason()));
    }

    @Override
    public void close() {
        tools.edge().ifPresent(LocalProxyHealthCheck::close);
        worker.close();
    }
}
