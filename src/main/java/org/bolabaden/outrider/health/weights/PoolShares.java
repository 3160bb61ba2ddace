package org.bolabaden.outrider.health.weights;

import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.values.BackendId;

/**
 * What the {@link WeightController} asks of one pool's plan.
 *
 * @param lowered the servers that keep only a part of their weight
 * @param localShares why the local servers share their visitors with the others; empty while they keep up
 * @param overloaded the evidence that no server has room; empty if one has
 */
public record PoolShares(
        Map<BackendId, WeightShare> lowered, Optional<String> localShares, Optional<String> overloaded) {
    public static final PoolShares NONE = new PoolShares(Map.of(), Optional.empty(), Optional.empty());

    public PoolShares {
        lowered = Map.copyOf(lowered);
    }
}
