package org.bolabaden.outrider.core.health.weights;

import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * What the {@link WeightController} asks of one pool's plan.
 *
 * @param lowered the servers that keep only a part of their weight
 * @param localShares why the local servers share their clients with the others; empty while they keep up
 * @param overloaded the evidence that no server has room; empty if one has
 * @param kept why each of these servers keeps its load although it is slow or fails
 */
public record PoolWeightAdjustments(
        Map<BackendId, ReducedWeight> lowered,
        Optional<String> localShares,
        Optional<String> overloaded,
        Map<BackendId, String> kept) {
    public static final PoolWeightAdjustments NONE =
            new PoolWeightAdjustments(Map.of(), Optional.empty(), Optional.empty(), Map.of());

    public PoolWeightAdjustments {
        lowered = Map.copyOf(lowered);
        kept = Map.copyOf(kept);
    }
}
