package org.bolabaden.outrider.core.health.weights;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.Percent;
import org.jspecify.annotations.Nullable;

/**
 * Protects the servers that have less than half of the pool's highest configured weight: the operator wants few clients
 * there. Pure.
 */
final class CanaryOverloadGuard {
    // Shedding half of the pool's weight would double a canary's share. The rest is left for the rounding of weights.
    private static final double MAX_SHED = 0.45;

    private CanaryOverloadGuard() {}

    static Predicate<ServerTrafficSample> among(List<ServerTrafficSample> samples) {
        int highest =
                samples.stream().mapToInt(ServerTrafficSample::weight).max().orElse(0);
        return sample -> sample.weight() > 0 && 2 * sample.weight() < highest;
    }

    /** Returns the lowered shares, raised as far as it takes to keep each canary below twice its configured share. */
    static Map<BackendId, ReducedWeight> protect(
            List<ServerTrafficSample> samples, Map<BackendId, ReducedWeight> lowered) {
        double allowed = MAX_SHED
                * samples.stream().mapToInt(ServerTrafficSample::weight).sum();
        double shed = samples.stream()
                .mapToDouble(sample -> sample.weight() * lost(lowered.get(sample.id())) / 100.0)
                .sum();
        if (shed <= allowed || samples.stream().noneMatch(among(samples))) {
            return lowered;
        }
        return lowered.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> raised(entry.getValue(), allowed / shed)));
    }

    private static ReducedWeight raised(ReducedWeight share, double part) {
        return new ReducedWeight(
                new Percent(100 - (int) Math.ceil(part * lost(share))),
                share.evidence(),
                Optional.empty(),
                share.ground());
    }

    private static int lost(@Nullable ReducedWeight share) {
        return share == null ? 0 : 100 - share.percent().points();
    }
}
