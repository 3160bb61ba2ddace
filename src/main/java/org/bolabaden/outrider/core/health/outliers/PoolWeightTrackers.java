package org.bolabaden.outrider.core.health.outliers;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.core.health.weights.PoolWeightAdjustments;
import org.bolabaden.outrider.core.health.weights.WeightController;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link PoolWeightTracker} for each service that has clients or a busy backend. Confined to the thread of the
 * {@link OutlierDetectionStage}.
 */
public final class PoolWeightTrackers {

    private static final WeightController.Rules FIXED = new WeightController.Rules(Optional.empty(), false, false);

    private final OutlierDetectionStage.Inputs inputs;
    private final PerServiceExceptionGuard exceptionGuard;
    private final ProxyRequestCounterDeltas<BackendId> haproxy = new ProxyRequestCounterDeltas<>();
    private final Map<ServiceName, PoolWeightTracker> pools = new HashMap<>();
    private final Map<ServiceName, CompletableFuture<ComparedLatency>> races = new HashMap<>();
    private final Set<ServiceName> refusedBeforeRestart = new HashSet<>();
    private int raceNumber;

    PoolWeightTrackers(OutlierDetectionStage.Inputs inputs, PerServiceExceptionGuard exceptionGuard) {
        this.exceptionGuard = exceptionGuard;
        this.inputs = inputs;
    }

    void countInTraefik(TraefikRequestsToBackendsMapper.Counted counted, Instant now) {
        pool(counted.backends().iterator().next(), now).countInTraefik(counted.backends(), counted.outcomes(), now);
    }

    private PoolWeightTracker pool(BackendId backend, Instant now) {
        return pools.computeIfAbsent(backend.service(), service -> {
            PoolWeightTracker pool = new PoolWeightTracker(now.minusSeconds(1));
            if (refusedBeforeRestart.contains(service)) {
                pool.assumeRefusals();
            }
            return pool;
        });
    }

    /**
     * Takes the services whose servers refused load before Outrider's restart. Each waits from its first request on.
     */
    void assumeRefusals(Set<ServiceName> services) {
        refusedBeforeRestart.addAll(services);
    }

    /** Returns the services whose servers have lately refused the load of another. */
    Set<ServiceName> refusingLoad() {
        Set<ServiceName> refusing = new HashSet<>(refusedBeforeRestart);
        pools.forEach((service, pool) -> {
            if (pool.refusesLoad()) {
                refusing.add(service);
            }
        });
        return refusing;
    }

    /**
     * Takes HAProxy's latest counters, and has the controllers make a step.
     *
     * @param all false to leave out the pools with few clients
     */
    void step(
            BackendsInRotation rotation,
            Function<BackendsInRotation.Pool, HealthyUndrainedBackends> serving,
            Map<BackendId, OutlierState> suspicions,
            NodeSettings.HealthChecks settings,
            boolean all,
            Instant now) {
        Optional<Map<BackendId, ResponseCounts>> counts = inputs.haproxy().get();
        haproxy.next(counts, now)
                .forEach((backend, outcomes) -> pool(backend, now).countInHaproxy(backend, outcomes));
        Set<BackendId> busy = inputs.health().busy();
        Stream.concat(busy.stream(), suspicions.keySet().stream()).forEach(backend -> pool(backend, now));
        pools.keySet().removeIf(service -> !isPool(rotation.services().get(service)));
        races.keySet().retainAll(pools.keySet());
        forgetRefusals(rotation);
        boolean calm = busy.isEmpty() && suspicions.isEmpty();
        exceptionGuard.forEach(pools, now, (service, pool) -> {
            if ((all && !(calm && pool.mayWait(now))) || pool.isLively(now)) {
                HealthyUndrainedBackends healthy =
                        serving.apply(Objects.requireNonNull(rotation.services().get(service)));
                endRace(service, pool, now);
                PoolBalancingConfig balancing = inputs.balancing().apply(healthy.service());
                pool.step(
                        new PoolWeightTracker.Input(
                                healthy,
                                suspicions,
                                busy,
                                counts.orElse(Map.of()),
                                balancing.fixed() ? FIXED : rules(settings, balancing),
                                settings.pool().localFirst(),
                                rotation.canShare(service),
                                copiesFillUp(healthy),
                                balancing),
                        now);
                if (pool.wantsRace()) {
                    races.computeIfAbsent(service, _ -> ComparedLatency.run(healthy, inputs.prober(), raceNumber++));
                }
            }
        });
        pools.values().removeIf(pool -> all && pool.isIdle(now));
    }

    private static WeightController.Rules rules(NodeSettings.HealthChecks settings, PoolBalancingConfig balancing) {
        return new WeightController.Rules(
                settings.pool().latencyWeights().map(LoadBalancingSettings.LatencyWeights::floor),
                settings.passive(),
                balancing.ejections() == PoolBalancingConfig.Ejections.ALSO_BY_RESTS);
    }

    /** The first plans after a start may have no service yet. */
    private void forgetRefusals(BackendsInRotation rotation) {
        refusedBeforeRestart.removeIf(service -> pools.containsKey(service)
                || !(rotation.services().isEmpty() || isPool(rotation.services().get(service))));
    }

    private boolean copiesFillUp(HealthyUndrainedBackends healthy) {
        List<Backend> others =
                healthy.up().stream().filter(backend -> !backend.local()).toList();
        return !others.isEmpty()
                && others.stream()
                        .allMatch(backend -> inputs.fullCopies()
                                .isFull(backend.node(), healthy.service().name()));
    }

    /** Returns the services whose copy on this node has no room for another node's clients. */
    Set<ServiceName> fillingUp() {
        return pools.entrySet().stream()
                .filter(pool -> pool.getValue().fillsUp())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private void endRace(ServiceName service, PoolWeightTracker pool, Instant now) {
        CompletableFuture<ComparedLatency> race = races.get(service);
        if (race != null && race.isDone()) {
            races.keySet().remove(service);
            pool.take(race.join(), now);
        }
    }

    private static boolean isPool(BackendsInRotation.@Nullable Pool pool) {
        return pool != null && !pool.singlePrimary();
    }

    Set<BackendId> slow() {
        return pools.values().stream().flatMap(PoolWeightTracker::slow).collect(Collectors.toSet());
    }

    boolean anyIsLively(Instant now) {
        return pools.values().stream().anyMatch(pool -> pool.isLively(now));
    }

    /** Returns what the next plan must do about these pools and about the report's backends. */
    OutlierDetectionResult forPlan(OutlierReport report, Instant now) {
        Map<ServiceName, PoolWeightAdjustments> shares = new HashMap<>();
        Set<ServiceName> apart = new HashSet<>(report.countedApart());
        Set<ServiceName> byLoad = new HashSet<>();
        Set<ServiceName> sharedLately = new HashSet<>();
        pools.forEach((service, pool) -> {
            if (!pool.isCalm()) {
                shares.put(service, pool.shares());
            }
            if (pool.isCountedApart(now)) {
                apart.add(service);
            }
            if (pool.goesByLoad()) {
                byLoad.add(service);
            }
            if (pool.hasSharedLately(now)) {
                sharedLately.add(service);
            }
        });
        return new OutlierDetectionResult(
                report.having(OutlierState.Ejection.class), shares, apart, byLoad, sharedLately);
    }

    /** Returns the evidence for each pool that is certainly overloaded. */
    Map<ServiceName, String> overloaded() {
        Map<ServiceName, String> overloaded = new TreeMap<>();
        pools.forEach((service, pool) -> pool.provenOverload().ifPresent(why -> overloaded.put(service, why)));
        return overloaded;
    }

    static Cause overload(ServiceName service, String evidence) {
        return Cause.ofService(
                CauseKind.OVERLOADED,
                service.value(),
                service + " is overloaded",
                "all its backends are slow, and stay in service: " + evidence,
                "Add a backend or more workers, or look at what they all wait for, such as a database.");
    }
}
