package org.bolabaden.outrider.features.fleet.containerhealth;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachability;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityListener;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.features.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Sits between the probe engine and the health tracker, and skips the check requests to discovered containers while
 * cheaper checks show no change. Results of checks from the registry's files pass straight through. Safe for use by
 * several threads.
 */
public final class RedundantCheckFilter implements ProbeListener, Stage {
    // While a container gets no check requests, its last result is reported again every fifth interval, to update
    // latency and flap penalty. Changes are reported without that wait.
    private static final int RESTING_INTERVALS = 5;

    private final CurrentRouting currentRouting;
    private final ProbeEngine engine;
    private final HealthTracker health;

    private final Supplier<Map<NodeName, RouteHealthReport>> peers;

    private final TraefikReachabilityMonitor reachability;
    private final TraefikReachabilityListener edgeListener = this::onHelloResult;
    private final UnreachableTraefikBackendTracker byEdge = new UnreachableTraefikBackendTracker();
    private final LocalContainerPortStates portStates = new LocalContainerPortStates();
    private final Map<BackendId, ContainerFailureDiagnosis> diagnoses = new ConcurrentHashMap<>();
    private final LocalRouteHealthPublisher healthPublisher;
    private final Set<BackendId> suspected = new HashSet<>();

    private final UnreadyCopyFilter unreadyFilter;
    private final ContainerProbeDecider decider;
    // No result comes before the listener is set.
    private volatile ProbeListener listener =
            (backend, _) -> backend.check().schedule().interval();
    private List<DiscoveredBackend> copies = List.of();
    private @Nullable ExpeditedHealthCheckScheduler scheduler;
    private Map<BackendId, DiscoveredBackend> backendsById = Map.of();

    /**
     * Creates the filter, which watches no discovered container yet.
     *
     *
     * @param peers for each other node, the routes whose containers it reports as healthy
     * @param publisher takes the routes that this node reports as healthy
     */
    public RedundantCheckFilter(
            CurrentRouting currentRouting,
            TraefikReachabilityMonitor reachability,
            ProbeEngine engine,
            HealthTracker health,
            Supplier<Map<NodeName, RouteHealthReport>> peers,
            Consumer<RouteHealthReport> publisher) {
        this.currentRouting = currentRouting;
        this.reachability = reachability;
        this.engine = engine;
        this.health = health;

        this.peers = peers;
        this.healthPublisher = new LocalRouteHealthPublisher(publisher);
        this.decider = new ContainerProbeDecider(reachability, portStates, health);
        this.unreadyFilter = new UnreadyCopyFilter(
                id -> health.of(id)
                        .filter(known -> known.state().status() == BackendVerdict.Status.UP)
                        .isPresent(),
                portStates::streaks);
    }

    /** Sets who receives the backends' check results, both real and inferred. */
    public void handOnTo(ProbeListener next) {
        listener = next;
    }

    /**
     * Applies a new configuration, and schedules early checks of the discovered backends that have had none. The probe
     * engine must be configured first, so that it knows these backends.
     */
    @Override
    public synchronized void configure(Configuration running) {
        scheduler = new ExpeditedHealthCheckScheduler(engine, running.settings().healthChecks());
        reachability
                .rateLimiters()
                .follow(running.registry().nameOf(running.settings().node()), edgesOf(running));
        follow();
        scheduler.soon(decider.followed().stream()
                .filter(backend -> health.of(backend.backend().id())
                        .flatMap(BackendHealth::last)
                        .isEmpty())
                .toList());
    }

    /** Returns the node whose Traefik answers at each address of a discovered backend. */
    private Map<Endpoint, NodeName> edgesOf(Configuration running) {
        return running.registry().services().values().stream()
                .filter(service -> service.route().isPresent())
                .flatMap(service -> service.backends().stream())
                .collect(Collectors.toMap(
                        Backend::address,
                        backend -> currentRouting.detour(backend.node()).orElse(backend.node()),
                        (one, _) -> one));
    }

    /** Follows the copies of the last routing decision. */
    public synchronized void follow() {
        if (scheduler == null) {
            return;
        }
        List<DiscoveredBackend> before = copies;
        copies = currentRouting.copies();
        if (!copies.equals(before)) {
            watch(copies.stream().filter(DiscoveredBackend::hasDefaultCheck).toList(), scheduler);
        }
        Set<ServiceName> inTurns = currentRouting.running().registry().services().values().stream()
                .filter(service -> service.copyPolicy().takesTurns())
                .map(Service::name)
                .collect(Collectors.toSet());
        recheck(unreadyFilter.follow(copies, inTurns, currentRouting.decision().containerChanges(), Instant.now()));

        healthPublisher.unreadyReasons(unreadyFilter.ownReasons());
    }

    private void watch(List<DiscoveredBackend> now, ExpeditedHealthCheckScheduler scheduler) {
        decider.follow(now);
        Map<BackendId, DiscoveredBackend> before = backendsById;
        backendsById = now.stream()
                .collect(Collectors.toMap(backend -> backend.backend().id(), backend -> backend, (one, other) -> one));
        diagnoses.entrySet().removeIf(one -> !one.getValue().backend().equals(backendsById.get(one.getKey())));
        suspected.retainAll(backendsById.keySet());
        reachability.sendHellosTo(edgeListener, byEdge.follow(now));
        List<Backend> ports = portStates
                .follow(copies.stream()
                        .filter(LocalContainerPortStates::needsPorts)
                        .toList())
                .toList();
        scheduler.engine().beside(LocalContainerPortStates.SERVICE, ports);
        scheduler.engine().within(ports.stream().map(Backend::id).toList(), Duration.ZERO);
        scheduler.soon(now.stream()
                .filter(backend -> !backend.equals(before.get(backend.backend().id())))
                .toList());
        healthPublisher.keepOnly(now);
    }

    /**
     * Checks a discovered host again when its owner starts or stops reporting the container as healthy, or falls
     * silent.
     */
    public synchronized void onReports() {
        Map<NodeName, RouteHealthReport> healthyByNode = peers.get();
        ContainerProbeDecider.Reported changed = decider.onReports(healthyByNode);
        recheck(unreadyFilter.onReports(healthyByNode, Instant.now()));
        if (scheduler != null) {
            suspect(changed.failing());
            scheduler.soon(changed.healthy());
        }
    }

    private void suspect(List<DiscoveredBackend> failing) {
        failing.forEach(backend -> suspected.add(backend.backend().id()));
        scheduler().suspect(failing);
    }

    @Override
    public Optional<Duration> skip(Backend backend, boolean doubted) {
        if (backend.followed().isPresent()) {
            return listener.skip(backend, doubted);
        }
        return TraefikReachabilityMonitor.owns(backend) ? reachability.skip(backend) : skipRequest(backend, doubted);
    }

    private synchronized Optional<Duration> skipRequest(Backend backend, boolean doubted) {
        DiscoveredBackend discovered = backendsById.get(backend.id());
        Optional<BackendHealth> before = health.of(backend.id());
        if (discovered == null || before.isEmpty()) {
            return Optional.empty();
        }
        ContainerProbeDecision decision = unreadyFilter
                .closed(backend.id())
                .<ContainerProbeDecision>map(ContainerProbeDecision.Dead::new)
                .orElseGet(() -> decider.decision(discovered));
        // Only a new request shows that a symptom is over.
        boolean asked = doubted || diagnoses.containsKey(backend.id());
        Optional<ProbeResult> known =
                InferredCheckResults.of(decision, before.get(), decider.edgeFailures(discovered), asked, Instant.now());
        if (known.isEmpty()) {
            portStates.onRequest(discovered);
            return Optional.empty();
        }
        Duration delay = judged(discovered, InferredCheckResults.byRoundTrip(known.get(), false));
        Duration resting = backend.check().schedule().interval().multipliedBy(RESTING_INTERVALS);
        return Optional.of(
                decision instanceof ContainerProbeDecision.Dead
                        ? delay
                        : reachability.untilNextBatch(resting, Instant.now()));
    }

    @Override
    public Optional<CheckThrottlePolicy> charge(Backend backend, boolean doubted) {
        Optional<TraefikProbeRateLimiter> rateLimiter =
                reachability.rateLimiters().at(backend.address());
        if (rateLimiter.isEmpty()
                || TraefikReachabilityMonitor.owns(backend)
                || backend.id().service().equals(LocalContainerPortStates.SERVICE)) {
            return Optional.empty();
        }
        return Optional.of(
                new CheckThrottlePolicy(rateLimiter.get(), urgency(backend.id(), doubted, rateLimiter.get())));
    }

    private synchronized CheckThrottlePolicy.Urgency urgency(
            BackendId id, boolean doubted, TraefikProbeRateLimiter rateLimiter) {
        DiscoveredBackend backend = backendsById.get(id);
        return health.of(id)
                .map(health -> backend == null
                        ? HealthCheckThrottlingPolicy.ofConfigured(health.state(), rateLimiter.answersLate())
                        : HealthCheckThrottlingPolicy.ofDiscovered(
                                health.state(), suspected.contains(id) || (doubted && backend.copy())))
                .orElse(CheckThrottlePolicy.Urgency.FIRST);
    }

    @Override
    public Duration onResult(Backend backend, ProbeResult result) {

        if (TraefikReachabilityMonitor.owns(backend)) {
            return reachability.onResult(backend, result);
        }
        if (backend.id().service().equals(LocalContainerPortStates.SERVICE)) {
            return onPort(backend, result);
        }
        return unreadyFilter.follows(backend.id().service())
                ? onDiscovered(backend, result)
                : listener.onResult(backend, result);
    }

    private synchronized Duration onDiscovered(Backend backend, ProbeResult result) {

        DiscoveredBackend discovered = backendsById.get(backend.id());
        if (discovered == null) {
            return throughUnreadyFilter(backend, result);
        }
        if (portStates.onResponse(discovered, result)) {
            LocalContainerPortStates.ports(discovered)
                    .forEach(port ->
                            scheduler().engine().probeSoon(new BackendId(LocalContainerPortStates.SERVICE, port)));
        }
        boolean waking = portStates.sleeps(discovered) && ScaleToZeroState.isHeld(result);
        // Such a Traefik is at work, and the container's port tells the rest.
        boolean unreadable = result.failure().equals(Optional.of(FailureReason.NO_COMMON_CIPHER));
        ProbeResult seen = InferredCheckResults.byRoundTrip(result, waking || unreadable);
        if ((result.passed() || unreadable)
                && portStates.decision(discovered) instanceof ContainerProbeDecision.Dead(FailureReason reason)) {
            seen = health.of(backend.id())
                    .map(health -> InferredCheckResults.failed(reason, health, result.at()))
                    .orElse(seen);
        }
        return judged(discovered, seen);
    }

    private Duration judged(DiscoveredBackend backend, ProbeResult result) {
        suspected.remove(backend.backend().id());
        Duration delay = throughUnreadyFilter(backend.backend(), result);
        if (backend.backend().local()) {
            BackendId id = backend.backend().id();
            health.of(id)
                    .flatMap(health -> ContainerFailureDiagnosis.of(backend, health, portStates::streak))
                    .ifPresentOrElse(diagnosis -> diagnoses.put(id, diagnosis), () -> diagnoses.remove(id));
            healthPublisher.closed(
                    backend.route(),
                    !backend.isProbed() && portStates.decision(backend) instanceof ContainerProbeDecision.Dead);
            healthPublisher.health(backend.route(), decider.isHealthy(backend));
        }
        return delay;
    }

    private Duration throughUnreadyFilter(Backend backend, ProbeResult result) {
        ProbeResult counted = unreadyFilter
                .overrule(backend.id(), result)
                .flatMap(reason ->
                        health.of(backend.id()).map(health -> InferredCheckResults.failed(reason, health, result.at())))
                .orElse(result);
        Duration delay = listener.onResult(backend, counted);
        recheck(unreadyFilter.judged(backend.id(), counted, Instant.now()));
        return delay;
    }

    private void recheck(List<DiscoveredBackend> changed) {
        if (!changed.isEmpty()) {
            scheduler().atOnce(changed);
            healthPublisher.unreadyReasons(unreadyFilter.ownReasons());
        }
    }

    /** Returns what the owner of a discovered backend says of it, whether or not it has a copy. Never blocks. */
    public Optional<CopyUnreadyReason> unreadyReason(BackendId backend) {
        return unreadyFilter.unreadyReason(backend);
    }

    /** Returns why containers of this node do not serve, as far as their checks show it. Never blocks. */
    public List<SiteRequestPathFault> faults() {
        return diagnoses.values().stream()
                .map(diagnosis -> new ContainerFailureMessages(diagnosis, currentRouting.containers()).fault())
                .sorted(Comparator.comparing(SiteRequestPathFault::host)
                        .thenComparing(fault -> fault.service().orElse("")))
                .toList();
    }

    private synchronized Duration onPort(Backend port, ProbeResult result) {
        List<DiscoveredBackend> changed = portStates.onResult(port.address(), result);
        List<BackendId> behind = portStates.backends(port.address());
        behind.forEach(id -> recheck(unreadyFilter.review(id.service(), Instant.now())));
        if (result.passed()) {
            scheduler().soon(changed);
        } else {
            suspect(changed);
        }
        if (!result.passed() && behind.stream().anyMatch(unreadyFilter::isStarting)) {
            return scheduler().settings().fastInterval();
        }
        return portStates
                .streak(port.address())
                .unusualDelay(scheduler().settings().fastInterval())
                .orElseGet(() ->
                        reachability.untilNextBatch(port.check().schedule().interval(), result.at()));
    }

    private synchronized Duration onHelloResult(Endpoint edge, TraefikReachability state) {
        ConsecutiveProbeFailures failures = state.failures();
        List<DiscoveredBackend> changed = byEdge.onResult(edge, failures);
        if (failures.passes()) {
            scheduler().soon(changed);
        } else if (UnreachableTraefikBackendTracker.isUnanswered(failures)) {
            // Only the results that need no request are brought forward, since the edge has too much work already.
            suspect(byEdge.backendsBehind(edge).stream()
                    .filter(backend -> decider.isHealthy(backend)
                            && decider.decision(backend) instanceof ContainerProbeDecision.Dead)
                    .toList());
        } else {
            suspect(changed);
        }
        Duration fast = scheduler().settings().fastInterval();
        return failures.unusualDelay(fast).or(() -> byEdge.interval(edge)).orElse(fast);
    }

    private ExpeditedHealthCheckScheduler scheduler() {
        return Objects.requireNonNull(scheduler);
    }

    @Override
    public Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
        return TraefikReachabilityMonitor.owns(backend) ? Optional.empty() : listener.extraCheck(backend, failed);
    }
}
