package org.bolabaden.outrider.core.health.sentinel;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.Failover;
import org.bolabaden.outrider.core.health.sentinel.decision.FirstListedState;
import org.bolabaden.outrider.core.health.sentinel.decision.Precaution;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservation;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.risks.FailoverReadiness;
import org.bolabaden.outrider.core.health.sentinel.sessions.OldPrimary;
import org.bolabaden.outrider.core.health.sentinel.sessions.PrimarySwitchover;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Keeps track of the primary of each service that has one. Observations are processed on the event loop, where they
 * cost microseconds. The resulting decisions come into force on the stage's own thread, which never waits for the disk.
 * That thread always takes the latest state of everything, so no queue can fill.
 */
public final class PrimaryTrackingStage implements Stage, DiagnosticsProvider {
    private static final Duration CALM = Duration.ofSeconds(1);
    // Longer than the second between two rounds of responses, so that no tick meets one of them.
    private static final Duration QUIET = Duration.ofMillis(1_300);
    private static final Duration URGENT = Duration.ofMillis(100);
    private static final Duration MAX_ITERATION = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private final SentinelConnector connector;

    private final EventSink events;
    private final InstantSource clock;
    private final PrimaryTracker tracker;
    private final PeriodicWorker worker;
    private final SentinelMetrics metrics;
    private final Handovers handovers;
    private final Map<ServiceName, Deadline> quietFrom = new ConcurrentHashMap<>();
    private final Object moving = new Object();
    private final Faults warnings;
    private final RedisDataLossDetector dataLoss = new RedisDataLossDetector();
    private final Faults failovers = Faults.unlogged();
    private volatile List<SinglePrimaryService> trackedServices = List.of();
    private volatile PrimaryTracker.Snapshot inForce = new PrimaryTracker.Snapshot(Map.of());
    private volatile Map<ServiceName, Primary> primaries = Map.of();

    private final OutboundAddressPolicy addresses;
    private final Runnable whenChanged;

    // This lock guards the publishing of decisions, which several threads do.
    private final Object publishing = new Object();
    private final PrimariesOnDisk disk;
    private Polling polling = new Polling(List.of(), Set.of(), Map.of());

    /** The services whose servers the connector asks, and which of them it asks more often. */
    private record Polling(
            Collection<SinglePrimaryService> trackedServices,
            Set<ServiceName> urgent,
            Map<Endpoint, Boolean> offered) {}

    /**
     * Creates the stage and loads the saved decisions; {@link #start} begins the work.
     *
     * @param addresses which addresses of a host name may be connected to
     * @param whenChanged is called when another primary comes into force
     */
    public PrimaryTrackingStage(
            SentinelConnector connector,
            Path stateDirectory,
            OutboundAddressPolicy addresses,
            Runnable whenChanged,
            EventSink events,
            InstantSource clock) {
        this.addresses = addresses;
        this.whenChanged = whenChanged;
        this.connector = connector;

        this.events = events;
        this.warnings = new Faults(events);
        this.clock = clock;
        this.disk = new PrimariesOnDisk(stateDirectory, events, clock);
        this.tracker = new PrimaryTracker(disk.saved());
        this.metrics = new SentinelMetrics(connector::sentinels, () -> inForce);
        // After an unexpected exception, the present primaries stay in force and the loop goes on.
        this.worker = new PeriodicWorker(
                "primaries",
                MAX_ITERATION,
                CALM,
                STOP_TIMEOUT,
                this::iterate,
                bug -> events.emit(Event.error("primaries_fault").reason(String.valueOf(bug))));
        this.handovers = new Handovers(connector, events, worker::wake, this::lostWrites);
    }

    private void lostWrites(BackendId next, String howMany) {
        Instant now = clock.instant();
        events.emit(dataLoss.add(
                next,
                "failover",
                howMany,
                "Have the applications repeat their last writes. 'outrider drain --move-primary' waits for replicas that lag.",
                now));
        noted(next.service(), Failover.Kind.WRITES_LOST, now, next.endpoint().toString(), howMany);
    }

    @Override
    public void start() {
        connector.start(addresses, events);
        reads(connector::onChange);
        worker.start();
    }

    @Override
    public void configure(Configuration running) {
        connector.setDryRun(running.settings().haproxy().observed());
        follow(running.registry().services().values().stream()
                .flatMap(service -> SinglePrimaryService.of(service).stream())
                .toList());
    }

    /** Replaces the set of services whose primaries are tracked. */
    void follow(List<SinglePrimaryService> services) {
        trackedServices = List.copyOf(services);
        tracker.follow(trackedServices, clock.instant());
        handovers.follow(connector.isDryRun() ? List.of() : trackedServices);
        publish();
        worker.wake();
    }

    /**
     * Records the backends that HAProxy had ready when it first answered. They serve until a primary is proven.
     *
     * @return true if this changes the primaries in force
     */
    public boolean adopt(Map<ServiceName, Set<BackendId>> ready) {
        Map<ServiceName, Primary> before = primaries();
        ready.forEach(tracker::adopt);
        publish();
        return !before.equals(primaries());
    }

    /**
     * Forgets the saved primary of the service, its epoch and the stale servers, as if this node were new.
     *
     * @return false: nothing is saved, because the service has no primary or the registry names it
     */
    public boolean forget(ServiceName service) {
        if (!tracker.snapshot().toStateFile().services().containsKey(service)) {
            return false;
        }
        events.emit(Event.info("primary_forgotten")
                .service(service)
                .reason("an operator told Outrider to" + " forget the saved primary"));
        tracker.forget(service, clock.instant());
        publish();
        return true;
    }

    /** Returns why a restart would undo the last decision; empty if it would not. Blocks for up to a second. */
    public Optional<String> unsaved() {
        return disk.unsaved();
    }

    /** Processes one observation of a Sentinel or Redis server. Never blocks; any thread may call it. */
    public void observe(SentinelObservationMessage message) {
        quietFrom.put(message.service(), Deadline.after(QUIET));
        if (!(message.observation() instanceof SentinelObservation.Viewed
                || message.observation() instanceof SentinelObservation.Answered)) {
            worker.endRest();
        }
        accept(message);
    }

    private void accept(SentinelObservationMessage message) {
        tracker.accept(message).ifPresent(step -> {
            PrimaryEvents.seen(step).forEach(events::emit);
            PrimaryEvents.abandoned(step).ifPresent(why -> metrics.count(message.service(), SentinelMetrics.ABANDONED));
            Optional<Precaution> hold = handovers.advance(message.service(), tracker::snapshot);
            if (step.matters()
                    || !hold.equals(Optional.ofNullable(primaries.get(message.service()))
                            .flatMap(Primary::hold))) {
                worker.endRest();
                worker.wake();
            }
        });
    }

    /**
     * Records a step that HAProxy took in a failover, such as cutting sessions. Never blocks; any thread may call it.
     */
    public void noted(ServiceName service, Failover.Kind kind, Instant at, String backend, String detail) {
        observe(new SentinelObservationMessage(service, new SentinelObservation.Noted(at, kind, backend, detail)));
    }

    /** Returns the primary in force for each service that has one. */
    public Map<ServiceName, Primary> primaries() {
        return primaries;
    }

    /** The backends that may have the sessions of a service with one primary. */
    public Set<BackendId> serving() {
        return primaries().values().stream()
                .flatMap(primary -> switch (primary) {
                    case Primary.Offered offered -> Stream.of(offered.backend());
                    case Primary.Unknown unknown -> unknown.serving().stream();
                    case Primary.Withheld _, Primary.Pooled _ -> Stream.empty();
                })
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns the address of the service's offered primary.
     *
     * @param service the service; empty means the only service that names a primary
     */
    public Optional<Endpoint> offeredAt(Optional<ServiceName> service, Registry registry) {
        List<ServiceName> named = registry.services().values().stream()
                .filter(Service::namesPrimary)
                .map(Service::name)
                .toList();
        return service.or(() -> named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty())
                .flatMap(this::offeredAt);
    }

    private Optional<Endpoint> offeredAt(ServiceName service) {
        return Optional.ofNullable(inForce.states().get(service)).flatMap(PrimaryState::offeredAt);
    }

    /** Returns the services whose offered primary is one of the given backends. */
    public List<ServiceName> offeredAmong(Predicate<BackendId> backends) {
        return primaries().entrySet().stream()
                .filter(entry ->
                        entry.getValue() instanceof Primary.Offered offered && backends.test(offered.backend()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns true if the service's offered primary is not one of the given backends. */
    public boolean isOfferedBeside(ServiceName service, Predicate<BackendId> backends) {
        return primaries().get(service) instanceof Primary.Offered offered && !backends.test(offered.backend());
    }

    /**
     * Makes the service's Sentinels elect another primary if the present one is among the leaving backends. Blocks
     * until the new primary is proven; one move runs at a time.
     *
     * @param forced whether to move even while a replica lacks writes
     * @param unsafe receives each warning that writes may be lost, as the event log does
     * @return why the move failed; empty if it succeeded or was not needed
     */
    public Optional<String> move(
            ServiceName service, Predicate<BackendId> leaving, boolean forced, Consumer<String> unsafe)
            throws InterruptedException {
        synchronized (moving) {
            Optional<SinglePrimaryService> tracked = trackedServices.stream()
                    .filter(candidate -> candidate.service().equals(service)
                            && candidate.source() instanceof PrimaryDetectionMethod.Sentinels)
                    .findFirst();
            if (tracked.isEmpty()) {
                return Optional.of("SENTINEL FAILOVER of " + service + ": no sentinels are configured for " + service);
            }
            Optional<Endpoint> old = offeredAt(service)
                    .filter(at -> leaving.test(tracked.get().listed().get(at)));
            if (old.isEmpty()) {
                return Optional.empty();
            }
            // The operator may stop the old primary's Sentinel next, so the others must know of the move.
            BooleanSupplier replaced = () -> inForce.states().get(service) instanceof SentinelPrimaryState state
                    && state.offeredAt().isPresent()
                    && !state.offeredAt().equals(old)
                    && !state.lastDecision().byVotes();
            Consumer<String> warned = unsafe.andThen(why -> events.emit(Handovers.unsafe(service, old.get(), why)));
            return new PrimarySwitchover(new OldPrimary(connector, tracked.get(), old.get()), replaced, warned)
                    .run(forced);
        }
    }

    /** Returns the full status of each service's primary. */
    public Map<ServiceName, PrimaryStatus> statuses() {
        return tracker.snapshot().statuses(connector);
    }

    /** Returns what would keep the next failover of a service from working, and where the default choice is in doubt. */
    @Override
    public List<Cause> causes(Instant now) {
        List<Cause> causes = new ArrayList<>(failovers.causes());
        causes.addAll(dataLoss.losses());
        for (PrimaryState state : inForce.states().values()) {
            if (state instanceof FirstListedState listed) {
                FirstListedDiagnostics.of(listed, connector.servers(), now).ifPresent(causes::add);
            }
        }
        return causes;
    }

    public SentinelMetrics metrics() {
        return metrics;
    }

    /**
     * Returns true if no Sentinel or Redis server has reported on the service lately. Only such a service is sent timer
     * ticks to advance its timeouts. For others a tick could overtake a report on a busy machine, which would look like
     * a clock that was set back and restart the timeouts.
     */
    private boolean isQuiet(ServiceName service) {
        Deadline quiet = quietFrom.get(service);
        return quiet == null || quiet.hasPassed();
    }

    private Duration iterate() {
        Instant now = clock.instant();
        Set<ServiceName> services = tracker.snapshot().services();
        quietFrom.keySet().retainAll(services);
        services.stream()
                .filter(this::isQuiet)
                .forEach(service -> accept(
                        new SentinelObservationMessage(service, new SentinelObservation.Ticked(clock.instant()))));
        publish();
        warnings.set(PrimaryWarnings.of(inForce, connector.infos(), now), now);
        dataLoss.check(inForce, connector.infos(), now).forEach(events::emit);
        failovers.set(
                inForce.readiness(connector).stream()
                        .flatMap(FailoverReadiness::faults)
                        .toList(),
                now);
        if (isAtRest()) {
            worker.mayRest();
        }
        return urgent().isEmpty() ? TimerCoalescer.pause(CALM) : URGENT;
    }

    /** Returns the services whose primary may change soon, or whose sessions are held. */
    private Set<ServiceName> urgent() {
        Set<ServiceName> urgent = new HashSet<>(inForce.urgent());
        primaries.forEach((service, primary) -> primary.hold().ifPresent(_ -> urgent.add(service)));
        return urgent;
    }

    /** Returns true if responses keep all timeouts running, and no warning waits for its time. */
    private boolean isAtRest() {
        return urgent().isEmpty()
                && !warnings.isWaiting()
                && failovers.isEmpty()
                && primaries().values().stream().allMatch(Primary.Offered.class::isInstance)
                && Stream.concat(connector.servers().stream(), connector.sentinels().stream())
                        .allMatch(RedisConnectionStatus::up);
    }

    /** Puts the latest decisions into force, and then has them saved in the background. */
    private void publish() {
        synchronized (publishing) {
            PrimaryTracker.Snapshot next = tracker.snapshot();
            PrimaryTracker.Snapshot before = inForce;
            Map<ServiceName, Primary> earlier = primaries;
            inForce = next;
            primaries = handovers.primaries(next);
            next.since(before).forEach(this::report);
            if (!earlier.equals(primaries)) {
                whenChanged.run();
            }
            configure(new Polling(trackedServices, urgent(), next.offered()));
            disk.save(next.toStateFile());
        }
    }

    private void report(Event event) {
        events.emit(event);
        ServiceName service = new ServiceName(event.service().orElseThrow());
        if (event.name().equals("primary_offered")) {
            metrics.offered(service, event.backend().orElseThrow());
        } else {
            metrics.count(service, SentinelMetrics.WITHHELD);
        }
    }

    private void configure(Polling next) {
        if (!next.equals(polling)) {
            polling = next;
            connector.follow(next.trackedServices(), next.urgent(), next.offered());
        }
    }

    @Override
    public void close() {
        worker.close();
        connector.stop();
        disk.close();
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }
}
