package org.bolabaden.outrider.core.health.outliers;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.core.health.weights.WeightController;

/**
 * One site behind a proxy that deals requests by weight and in turn, with an {@link OutlierDetector} that looks once a
 * second.
 */
final class SimulatedSite {
    private final OutlierDetector detector = new OutlierDetector();
    private final PoolWeightTracker managed = new PoolWeightTracker(Instant.EPOCH);
    private final List<Backend> backends;
    private final Map<Backend, Integer> credit = new HashMap<>();
    private final Set<Backend> down = new HashSet<>();
    private final Set<BackendId> everEjected = new HashSet<>();
    private Set<Backend> frontPageFailsAt = Set.of();
    private Instant now = Instant.EPOCH;
    private int requests;
    private boolean errors = true;

    /** Whether the request with that number fails at that backend. */
    interface Failing {
        boolean test(Backend backend, int request);
    }

    SimulatedSite(Backend... backends) {
        this.backends = List.of(backends);
    }

    void isOnlyWatched() {
        detector.allow(PoolBalancingConfig.Ejections.NONE);
        errors = false;
    }

    void frontPageFailsAt(Backend... some) {
        frontPageFailsAt = Set.of(some);
    }

    void checkTakesOut(Backend backend) {
        down.add(backend);
    }

    /** Returns the share of the requests that failed. */
    double run(int seconds, int requestsPerSecond, Failing failing) {
        int failed = 0;
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            for (int one = 0; one < requestsPerSecond; one++) {
                Backend chosen = deal();
                int bad = failing.test(chosen, requests++) ? 1 : 0;
                detector.count(now, Set.of(chosen.id()), new RequestOutcomes(1 - bad, bad, 0));
                managed.countInHaproxy(chosen.id(), new RequestOutcomes(1 - bad, bad, 0));
                failed += bad;
            }
            look();
        }
        return (double) failed / (seconds * requestsPerSecond);
    }

    private void look() {
        HealthyUndrainedBackends healthy =
                new HealthyUndrainedBackends(TestBackends.service(backends), up().toList(), Set.of());
        detector.judge(healthy, managed.shares().kept().keySet(), now);
        managed.step(
                new PoolWeightTracker.Input(
                        healthy,
                        detector.suspicions(),
                        Set.of(),
                        Map.of(),
                        new WeightController.Rules(Optional.empty(), errors, false),
                        true,
                        false,
                        false,
                        PoolBalancingConfig.BY_REGISTRY),
                now);
        everEjected.addAll(report().ejected().keySet());
        if (detector.wantsFrontPages()) {
            detector.take(new FrontPageProbeResults(
                    now,
                    frontPageFailsAt.stream().collect(Collectors.toMap(Backend::id, _ -> "GET / answers 500")),
                    up().filter(one -> !frontPageFailsAt.contains(one))
                            .map(Backend::id)
                            .collect(Collectors.toSet())));
        }
    }

    /** Smooth weighted round robin; a local backend serves alone. */
    private Backend deal() {
        OutlierReport report = report();
        List<Backend> serving = up().filter(
                        one -> !report.having(OutlierState.Ejection.class).containsKey(one.id()))
                .toList();
        List<Backend> pool = serving.stream().anyMatch(Backend::local)
                ? serving.stream().filter(Backend::local).toList()
                : serving;
        int total = 0;
        for (Backend backend : pool) {
            ReducedWeight share = managed.shares().lowered().get(backend.id());
            int weight = share == null ? 100 : share.percent().points();
            credit.merge(backend, weight, Integer::sum);
            total += weight;
        }
        Backend chosen = Collections.max(pool, Comparator.comparing(credit::get));
        credit.merge(chosen, -total, Integer::sum);
        return chosen;
    }

    private Stream<Backend> up() {
        return backends.stream().filter(backend -> !down.contains(backend));
    }

    OutlierReport report() {
        return OutlierReport.of(Map.of(backends.getFirst().id().service(), detector), now);
    }

    Set<BackendId> everEjected() {
        return everEjected;
    }
}
