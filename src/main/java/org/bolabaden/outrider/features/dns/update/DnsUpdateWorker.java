package org.bolabaden.outrider.features.dns.update;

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
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.features.dns.records.DesiredRecord;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.DuplicateNodeNameResolver;
import org.bolabaden.outrider.features.dns.records.ProviderBackoff;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan.State;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The thread that maintains the DNS records for one set of settings. It reads the zone at every interval, and at once
 * when this node is drained or undrained, its proxies die or recover, or a peer has been dead for long enough. After a
 * failure it retries without end, with growing pauses.
 */
final class DnsUpdateWorker implements ZoneReconciler.Listener, AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration UNTIL_OTHERS_DECIDE = Duration.ofSeconds(2);
    private static final Duration UNTIL_CERTIFICATES_ARE_KNOWN = Duration.ofMillis(100);
    private static final Duration AFTER_A_BUG = Duration.ofMinutes(1);
    // The thread counts as stuck if one iteration takes longer. An iteration reads the zone up to ten times, each time
    // with
    // several calls of up to ten seconds.
    private static final Duration MAX_ITERATION = Duration.ofMinutes(15);
    // Echo services belong to other people, so they are asked only every fifth interval, or sooner while they disagree.
    private static final int INTERVALS_AN_ADDRESS_HOLDS = 5;
    // Another node is assumed to need at least this long between readings of the zone. With a short interval, the
    // reading itself takes longer than the pause.
    private static final Duration MIN_PAUSE_OF_OTHERS = Duration.ofSeconds(3);
    private static final double SPREAD = 0.1;

    private final DnsSettings settings;
    private final DnsRecordsStage.NodeInputs nodeInputs;
    private final Context context;
    private final DnsEvents events;
    private final PeriodicWorker worker;
    private volatile DnsStatus status;
    private Map<RecordType, DesiredRecord> addresses = Map.of();
    private Deadline addressesUntil = Deadline.now();
    private int failures;
    // When the DNS zone is updated next, and the inputs behind the last update, such as whether this node was drained.
    // If they change, the update runs early, unless "lastInput" was cleared because the provider asked for a pause.
    private Deadline nextPass = Deadline.now();
    private Optional<DesiredRecordsInput> lastInput = Optional.empty();

    /** The collaborators of a {@link DnsUpdateWorker}. */
    record Context(
            DnsZoneClient zone,
            DuplicateNodeNameResolver duplicateNames,
            PublicIpFinder finder,
            Optional<LocalProxyHealthCheck> edge,
            MissingCertificateCheck unserved,
            Supplier<DnsRecordsStage.Membership> membership,
            EventSink events,
            InstantSource clock,
            DnsMetrics metrics) {}

    /** Creates the worker and starts its thread. */
    DnsUpdateWorker(DnsSettings settings, DnsRecordsStage.NodeInputs nodeInputs, Context context) {
        this.settings = settings;
        this.nodeInputs = nodeInputs;
        this.context = context;
        this.events = new DnsEvents(context.events());
        this.status = DnsStatus.starting(context.zone().toString());
        this.worker = new PeriodicWorker("dns", MAX_ITERATION, AFTER_A_BUG, TICK, this::iterate, this::failed);
        worker.start();
    }

    private void failed(Throwable bug) {
        context.events().emit(Event.error("dns_fault").reason(bug.toString()));
        context.metrics().count("failure");
    }

    DnsSettings settings() {
        return settings;
    }

    DnsStatus status() {
        return status;
    }

    ThreadHeartbeat heartbeat() {
        return worker.heartbeat();
    }

    private DesiredRecordsInput currentInput() {
        return new DesiredRecordsInput(
                nodeInputs.drained().getAsBoolean(),
                context.edge().flatMap(LocalProxyHealthCheck::dead),
                unpublished(),
                DesiredRecordsInput.dead(
                        settings, nodeInputs.deadSince().get(), context.clock().instant()));
    }

    /** Returns the names for which this node is to have no record, each with the reason. */
    private Map<String, String> unpublished() {
        return context.membership().get() == DnsRecordsStage.Membership.REMOVED
                ? settings.names().stream()
                        .collect(Collectors.toMap(
                                name -> name, _ -> "this node was removed from the fleet", (one, _) -> one))
                : context.unserved().among(settings.names()).orElse(Map.of());
    }

    /** Updates the zone when the interval is over, or sooner if the inputs have changed. */
    private Duration iterate() throws InterruptedException {
        if (context.unserved().among(settings.names()).isEmpty()
                || context.membership().get() == DnsRecordsStage.Membership.UNKNOWN) {
            return UNTIL_CERTIFICATES_ARE_KNOWN;
        }
        DesiredRecordsInput now = currentInput();
        if (nextPass.hasPassed()
                || lastInput.filter(before -> !before.equals(now)).isPresent()) {
            lastInput = Optional.of(now);
            Duration pause = Collections.max(List.of(updateZone(), minPause()));
            nextPass = Deadline.after(pause);
        }
        return Collections.min(List.of(TICK, nextPass.remaining()));
    }

    /**
     * Returns the minimum pause between passes. The provider's rate limit is shared by all nodes: the peers, or the
     * owners of the records if those are more.
     */
    private Duration minPause() {
        int seen = (int) status.sets().stream()
                .flatMap(set -> set.observed().stream())
                .flatMap(record -> record.mark().node().stream())
                .distinct()
                .count();
        return context.zone()
                .minPause(
                        settings.names().size(),
                        Math.max(seen, nodeInputs.nodes().getAsInt()));
    }

    /**
     * Returns how long to wait for another machine with this node's name to notice a change to its DNS record: one and
     * a half times the pause between readings of the zone, assuming the same settings.
     */
    private Duration timeToAnswer() {
        Duration pause = Collections.max(List.of(settings.interval(), minPause(), MIN_PAUSE_OF_OTHERS));
        return pause.plus(pause.dividedBy(2));
    }

    private Duration updateZone() throws InterruptedException {
        findAddresses();
        try {
            return settled(new ZoneReconciler(
                            context.zone(),
                            settings.names(),
                            () -> currentInput().desired(nodeInputs.node(), settings, addresses),
                            (desired, observed) -> context.duplicateNames()
                                    .plan(desired, observed, context.clock().instant(), timeToAnswer()),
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
            addresses = context.finder().find(settings.address(), settings.types());
            addressesUntil = Deadline.after(settings.interval().multipliedBy(INTERVALS_AN_ADDRESS_HOLDS));
        }
    }

    private Duration settled(List<DnsStatus.OfSet> sets) {
        failures = 0;

        events.reportFaults(sets);
        show(sets, Optional.empty());
        Set<State> states = sets.stream().map(set -> set.plan().state()).collect(Collectors.toSet());
        boolean refused = states.contains(State.REFUSED) || states.contains(State.UNKNOWN);
        context.metrics().count(refused ? "refused" : "success");
        // Add jitter, so that nodes that started together do not keep calling the provider together.
        double factor = 1 + SPREAD * (2 * ThreadLocalRandom.current().nextDouble() - 1);
        return states.contains(State.WAITING)
                ? UNTIL_OTHERS_DECIDE
                : Duration.ofMillis((long) (settings.interval().toMillis() * factor));
    }

    private Duration failed(ZoneException failure) {
        failures++;
        context.metrics().count("failure");
        String why = String.valueOf(failure.getMessage());
        events.failed(why);
        Instant since = status.fault().map(DnsStatus.Fault::since).orElseGet(context.clock()::instant);
        show(status.sets(), Optional.of(new DnsStatus.Fault(since, why)));
        if (failure.retryAfter().isPresent()) {
            // A provider that asked for a pause is not called earlier, even if the inputs change.
            lastInput = Optional.empty();
        }
        return ProviderBackoff.after(
                failures, failure.retryAfter(), ThreadLocalRandom.current().nextDouble());
    }

    private void show(List<DnsStatus.OfSet> sets, Optional<DnsStatus.Fault> fault) {
        Optional<Instant> lastRead = fault.isPresent()
                ? status.lastRead()
                : Optional.of(context.clock().instant());
        status = new DnsStatus(
                status.provider(),
                sets,
                lastRead,
                status.lastChange(),
                fault,
                context.edge().flatMap(LocalProxyHealthCheck::dead));
    }

    @Override
    public void read(List<DnsStatus.OfSet> sets) {
        show(sets, status.fault());
    }

    @Override
    public void made(ZoneChange change) {
        events.made(change);
        status = status.after(new DnsStatus.Made(context.clock().instant(), change.text(), change.reason()));
    }

    @Override
    public void close() {
        context.edge().ifPresent(LocalProxyHealthCheck::close);
        worker.close();
    }

    /** Ends the faults of a worker that was closed because its settings are gone. */
    void endFaults() {
        context.edge().ifPresent(LocalProxyHealthCheck::endFault);
        events.reportFaults(List.of());
    }
}
