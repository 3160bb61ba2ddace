package org.bolabaden.outrider.core.health.outliers;

import io.micrometer.core.instrument.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.ResponseTimes;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the proxies' counters once a second on a thread of its own, and keeps an {@link OutlierDetector} for each
 * site that has clients. The weights of a pool with many clients follow each reading of HAProxy.
 */
public final class OutlierDetectionStage implements Stage, DiagnosticsProvider {
    private static final Duration PACE = Duration.ofSeconds(1);
    // A site without failures is judged again after a new plan, and else only to forget its old requests.
    private static final Duration WITHOUT_FAILURES = Duration.ofSeconds(10);

    private final Inputs inputs;
    private final Runnable replan;
    private final EventSink events;
    private final Faults ejections;
    private final PeriodicWorker worker;
    private final ProxyRequestCounterDeltas<BackendId> haproxy = new ProxyRequestCounterDeltas<>();
    private final TraefikRequestsToBackendsMapper traefik = new TraefikRequestsToBackendsMapper();
    private final MiddlewareFailureDetector middlewares = new MiddlewareFailureDetector();
    private final BackendLatencies latencies = new BackendLatencies();
    private Optional<Map<String, ResponseCounts>> routerCounts = Optional.empty();
    private final Map<ServiceName, OutlierDetector> detectors = new HashMap<>();
    private final Map<ServiceName, CompletableFuture<FrontPageProbeResults>> frontPageProbes = new HashMap<>();
    private final PoolWeightTrackers pools;
    private final RefusingPoolsFile refusingFile;
    private final PerServiceExceptionGuard exceptionGuard;
    private Instant nextDetection = Instant.MIN;
    private Instant allJudgedAt = Instant.MIN;
    private long judgedPlan = -1;
    private Instant traefikMovedAt = Instant.EPOCH;
    private volatile NodeSettings.HealthChecks settings = NodeSettings.HealthChecks.DEFAULT;
    private volatile boolean lively;
    private volatile boolean dryRun;
    private volatile Set<BackendId> slow = Set.of();
    private volatile OutlierDetectionResult outliers = OutlierDetectionResult.NONE;
    private volatile Map<ServiceName, String> overloaded = Map.of();
    private volatile Set<ServiceName> refusingLoad = Set.of();
    private volatile OutlierReport report = OutlierReport.NOTHING;

    /**
     * The sources that the outlier stage reads. None of these may block.
     *
     * @param balancing what the proxy's own configuration says about a service
     * @param haproxy the latest counters of HAProxy's servers; empty: there are none
     * @param traefik the latest counters of Traefik's services, by their full names
     * @param routers the services under which Traefik counts the requests of each router of another provider
     * @param routerCounts the latest counters of those routers, by their short names
     * @param unlikeAccessControl the services whose copies may let in different clients
     */
    public record Inputs(
            Supplier<BackendsInRotation> rotation,
            HealthTracker health,
            Function<Service, PoolBalancingConfig> balancing,
            Supplier<Optional<Map<BackendId, ResponseCounts>>> haproxy,
            Supplier<Optional<Map<String, ResponseCounts>>> traefik,
            Runnable readTraefikSoon,
            Supplier<Map<String, List<String>>> routers,
            Supplier<Optional<Map<String, ResponseCounts>>> routerCounts,
            Supplier<Set<ServiceName>> unlikeAccessControl,
            SaturatedBackendAnnouncements fullCopies,
            Prober prober) {}

    /** Makes checks beside the schedule. */
    public interface Prober {
        /**
         * Makes one check of a backend.
         *
         * @param request the backend with the check to make, and with an id that no other running check has
         */
        CompletionStage<ProbeResult> probe(Backend backend, Backend request);
    }

    /** Creates the stage. It runs {@code replan} whenever {@link #outliers()} has changed. */
    public OutlierDetectionStage(Inputs inputs, Path stateDirectory, Runnable replan, EventSink events) {
        this.inputs = inputs;
        this.exceptionGuard = new PerServiceExceptionGuard(events);
        this.pools = new PoolWeightTrackers(inputs, exceptionGuard);
        this.refusingFile = new RefusingPoolsFile(stateDirectory, events);
        pools.assumeRefusals(refusingFile.read());
        this.replan = replan;
        this.events = events;
        this.ejections = new Faults(events);
        this.worker = new PeriodicWorker(
                "outliers",
                Duration.ofMinutes(1),
                PACE,
                Duration.ZERO,
                () -> iterate(monotonicNow()),
                bug -> events.emit(Event.error("outlier_fault").reason(bug.toString())));
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }

    @Override
    public void configure(Configuration running) {
        settings = running.settings().healthChecks();
        dryRun = running.settings().haproxy().observed();
    }

    @Override
    public void close() {
        Stage.super.close();
        refusingFile.close();
    }

    /** Returns the services whose servers have lately answered the load of another with 4xx or 5xx. */
    public Set<ServiceName> refusingLoad() {
        return refusingLoad;
    }

    /** Returns the mean time of the backend's latest responses through this node's proxies; empty if none is known. */
    public Optional<Integer> responseMicros(BackendId backend) {
        return latencies.micros(backend);
    }

    /** Returns true if the backend's requests prove it slower than the others of its pool. */
    public boolean isSlow(BackendId backend) {
        return slow.contains(backend);
    }

    /** Returns the sum of the backend's response times. It begins anew after a long time without requests. */
    public ResponseTimes responseTotal(BackendId backend) {
        return latencies.total(backend);
    }

    /** Returns the names of the services whose one backend on this node is ejected. */
    public Set<String> ejectedCopies(Registry registry) {
        return report.ejected().keySet().stream()
                .filter(ejected -> registry.service(ejected.service()).stream()
                        .flatMap(service -> service.backends().stream())
                        .filter(Backend::local)
                        .map(Backend::id)
                        .toList()
                        .equals(List.of(ejected)))
                .map(ejected -> ejected.service().value())
                .collect(Collectors.toSet());
    }

    /** Tells the stage that HAProxy's counters were read. Never blocks. */
    public void onHaproxyRead() {
        if (lively) {
            worker.wake();
        }
    }

    /** Returns a monotonic time, since a jump of the wall clock must neither end nor prolong an ejection. */
    private static Instant monotonicNow() {
        return Instant.EPOCH.plusNanos(System.nanoTime());
    }

    Duration iterate(Instant now) {
        BackendsInRotation rotation = inputs.rotation().get();
        boolean due = !now.isBefore(nextDetection);
        if (due) {
            nextDetection = now.plus(detect(rotation, now));
        }
        pools.step(rotation, this::healthy, report.suspicions(), settings, due, now);
        lively = pools.anyIsLively(now);
        overloaded = pools.overloaded();
        slow = pools.slow();
        refusingLoad = pools.refusingLoad();
        refusingFile.save(refusingLoad);
        inputs.fullCopies().announce(pools.fillingUp());
        OutlierDetectionResult next = pools.forPlan(report, now);
        if (!next.equals(outliers)) {
            next.spilloverSince(outliers).forEach(events::emit);
            outliers = next;
            replan.run();
        }
        if (next.shares().isEmpty()
                && inputs.health().busy().isEmpty()
                && detectors.values().stream().allMatch(detector -> detector.isCalm(now))) {
            worker.mayRest();
        }
        return Duration.between(now, nextDetection);
    }

    /** Judges the sites' failures, and returns the pause until the next time. */
    private Duration detect(BackendsInRotation rotation, Instant now) {
        count(rotation, now);
        latencies.forgetOld(now);
        detectors
                .keySet()
                .removeIf(service ->
                        !settings.passive() || !isSite(rotation.services().get(service)));
        frontPageProbes.keySet().retainAll(detectors.keySet());
        boolean all = rotation.sequence() != judgedPlan || !now.isBefore(allJudgedAt.plus(WITHOUT_FAILURES));
        if (all) {
            judgedPlan = rotation.sequence();
            allJudgedAt = now;
        }
        exceptionGuard.forEach(detectors, now, (service, detector) -> {
            if (all || !detector.isSettled(now) || frontPageProbes.containsKey(service)) {
                judge(
                        detector,
                        healthy(Objects.requireNonNull(rotation.services().get(service))),
                        now);
            }
        });
        detectors.values().removeIf(detector -> detector.isIdle(now));
        report = OutlierReport.of(detectors, now);
        ejections.set(report.faults(rotation));
        if (detectors.values().stream().anyMatch(detector -> detector.isInAHurry(now))) {
            inputs.readTraefikSoon().run();
            return PACE.dividedBy(2);
        }

        return TimerCoalescer.pause(PACE);
    }

    /** In a dry run a backend gets its clients whatever the plan says. */
    private HealthyUndrainedBackends healthy(BackendsInRotation.Pool pool) {
        Stream<Backend> used =
                dryRun ? pool.service().backends().stream().filter(backend -> !backend.isPaused()) : pool.readyOrHeld();
        return HealthyUndrainedBackends.of(pool.service(), used, inputs.health()::of);
    }

    private static boolean isSite(BackendsInRotation.@Nullable Pool pool) {
        return pool != null && pool.service().section() == RegistrySection.HTTP && !pool.singlePrimary();
    }

    private void count(BackendsInRotation rotation, Instant now) {
        haproxy.next(inputs.haproxy().get(), now).forEach((backend, outcomes) -> count(Set.of(backend), outcomes, now));
        countInTraefik(traefik.next(inputs.traefik().get(), rotation, inputs.routers(), now), now);
        Optional<Map<String, ResponseCounts>> routers = inputs.routerCounts().get();
        if (!routers.equals(routerCounts)) {
            routerCounts = routers;
            suspectMiddlewares(middlewares.next(routers, inputs.traefik().get(), inputs.routers(), now), rotation, now);
        }
    }

    private void countInTraefik(List<TraefikRequestsToBackendsMapper.Counted> grown, Instant now) {
        for (TraefikRequestsToBackendsMapper.Counted counted : grown) {
            count(counted.backends(), counted.outcomes(), now);
            pools.countInTraefik(counted, now);
            if (counted.backends().size() == 1 && counted.outcomes().answered() > 0) {
                inputs.health().answeredClient(counted.backends().iterator().next(), traefikMovedAt);
            }
        }
        // The reading may have waited for this iteration.
        traefikMovedAt = grown.isEmpty() ? traefikMovedAt : Instant.now().minus(PACE);
    }

    /**
     * Access control that fails keeps its clients out, so they move only to copies whose middlewares have the same
     * names.
     */
    private void suspectMiddlewares(Set<String> routers, BackendsInRotation rotation, Instant now) {
        if (routers.isEmpty()) {
            return;
        }
        Set<ServiceName> unlike = inputs.unlikeAccessControl().get();
        rotation.services().values().stream()
                .map(BackendsInRotation.Pool::service)
                .filter(service -> service.hasLocal() && !unlike.contains(service.name()))
                .filter(service -> service.route()
                        .map(DiscoveredRoute::router)
                        .filter(routers::contains)
                        .isPresent())
                .forEach(service -> detectors
                        .computeIfAbsent(service.name(), _ -> new OutlierDetector())
                        .failedInMiddleware(now));
    }

    private void count(Set<BackendId> backends, RequestOutcomes outcomes, Instant now) {
        latencies.count(backends, outcomes.times(), now);
        detectors
                .computeIfAbsent(backends.iterator().next().service(), _ -> new OutlierDetector())
                .count(now, backends, outcomes);
    }

    private void judge(OutlierDetector detector, HealthyUndrainedBackends healthy, Instant now) {
        ServiceName service = healthy.service().name();
        CompletableFuture<FrontPageProbeResults> probe = frontPageProbes.get(service);
        if (probe != null && probe.isDone()) {
            detector.take(probe.join());
            frontPageProbes.keySet().remove(service);
        }
        detector.allow(inputs.balancing().apply(healthy.service()).ejections());
        detector.judge(healthy, outliers.kept(service), now);
        if (detector.wantsFrontPages() && !frontPageProbes.containsKey(service)) {
            frontPageProbes.put(service, FrontPageProbeResults.probe(healthy, inputs.prober(), now));
        }
    }

    /**
     * Returns which backends the next plan must take out, or give less weight, because of what clients get there.
     */
    public OutlierDetectionResult outliers() {
        return outliers;
    }

    @Override
    public List<Cause> causes(Instant now) {
        return Stream.concat(
                        report.causes(monotonicNow(), id -> followed(id).map(FollowedServer::fullName)).stream(),
                        overloaded.entrySet().stream()
                                .map(pool -> PoolWeightTrackers.overload(pool.getKey(), pool.getValue())))
                .toList();
    }

    private Tags tags(BackendId id) {
        Tags own = Tags.of(
                "service", id.service().value(), "backend", id.endpoint().toString());
        return followed(id)
                .map(server -> own.and("proxy", server.backend(), "server", server.name()))
                .orElse(own);
    }

    private Optional<FollowedServer> followed(BackendId id) {
        return Stream.ofNullable(inputs.rotation().get().services().get(id.service()))
                .flatMap(pool -> pool.service().backends().stream())
                .filter(backend -> backend.id().equals(id))
                .flatMap(backend -> backend.followed().stream())
                .findFirst();
    }

    /** Returns the sites of which many requests fail while no backend is to blame. */
    public Map<ServiceName, SiteWideErrorRate> errors() {
        return report.failing();
    }

    /** Adds the gauge, which has series only for ejected backends. */
    public void register(DynamicLabelMeters meters) {
        meters.gauges(
                "outrider.backend.ejected",
                "1 while the backend is ejected, or gets only test traffic, because it failed clients'"
                        + " requests and another copy did not.",
                () -> report.ejected().keySet().stream().collect(Collectors.toMap(this::tags, _ -> 1)));
    }
}
