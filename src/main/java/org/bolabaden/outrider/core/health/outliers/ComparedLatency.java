package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * How long this node's copy and the quickest other copy took for the front page, when both were asked at once. All
 * times are seconds.
 *
 * @param own infinite if the copy refused the request as an overloaded server does, and only a lower bound if it had
 *     lost by then
 * @param copy infinite if no other copy served the page
 */
record ComparedLatency(double own, double copy) {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final double NEVER = Double.POSITIVE_INFINITY;
    private static final Set<Integer> OVERLOADED = Set.of(429, 502, 503, 504);
    // A request that has lost may run on while the next race begins, so the names of the requests take turns.
    private static final int NAMES = 16;

    /** Returns true if this node's copy was so much slower that a client would have been better off at the other. */
    boolean isLost() {
        return copy < NEVER && own >= limit(copy);
    }

    boolean isRefused() {
        return own == NEVER;
    }

    /** Returns the time after which this node's copy has lost. */
    static double limit(double copy) {
        return 2 * copy + 0.3;
    }

    /** Returns false if no request may be sent, or access control would answer it. */
    static boolean canTell(HealthyUndrainedBackends healthy) {
        return FrontPageProbeResults.canCompare(healthy)
                && healthy.service().route().stream().allMatch(route -> route.auth() == AuthMiddlewarePresence.NONE);
    }

    /** Asks each copy once. The result does not wait for a copy that has lost, since its queue may be long. */
    static CompletableFuture<ComparedLatency> run(
            HealthyUndrainedBackends healthy, OutlierDetectionStage.Prober prober, int number) {
        long began = System.nanoTime();
        Map<Boolean, List<CompletableFuture<ProbeResult>>> probes = healthy.up().stream()
                .collect(Collectors.partitioningBy(
                        Backend::local,
                        Collectors.mapping(
                                backend -> FrontPageProbeResults.probeOnce(
                                        healthy.service(), backend, "race-" + number % NAMES, TIMEOUT, prober),
                                Collectors.toList())));
        CompletableFuture<Double> own = quickest(probes.getOrDefault(true, List.of()), ComparedLatency::ownTime);
        return quickest(probes.getOrDefault(false, List.of()), ComparedLatency::copyTime)
                .thenCompose(copy -> {
                    double limit = Math.min(limit(copy), (double) TIMEOUT.toSeconds());
                    long left = began + (long) (1e9 * limit) - System.nanoTime();
                    return own.completeOnTimeout(limit, Math.max(0, left), TimeUnit.NANOSECONDS)
                            .thenApply(time -> new ComparedLatency(time, copy));
                });
    }

    private static CompletableFuture<Double> quickest(
            List<CompletableFuture<ProbeResult>> probes, ToDoubleFunction<ProbeResult> time) {
        CompletableFuture<Double> first = new CompletableFuture<>();
        var _ = CompletableFuture.allOf(probes.stream()
                        .map(probe -> probe.thenAccept(result -> {
                            if (time.applyAsDouble(result) < NEVER) {
                                first.complete(time.applyAsDouble(result));
                            }
                        }))
                        .toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> first.complete(NEVER));
        return first;
    }

    private static double ownTime(ProbeResult result) {
        return OVERLOADED.contains(result.status()) ? NEVER : result.timings().total() / 1e9;
    }

    private static double copyTime(ProbeResult result) {
        return result.passed() && result.status() < 500 && result.status() != HopHeaders.ABSENT
                ? ownTime(result)
                : NEVER;
    }
}
