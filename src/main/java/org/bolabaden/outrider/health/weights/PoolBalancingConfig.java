package org.bolabaden.outrider.health.weights;

import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.BackendId;

/**
 * What the proxy's own configuration says about one pool.
 *
 * @param fixed true if the weights must stay, because an operator has set one or a hash depends on them
 * @param weights the configured weights, where they are not the registry's
 * @param dedicated the servers to which a rule gives other work than the rest, so that their latency says nothing
 */
public record PoolBalancingConfig(boolean fixed, Map<BackendId, Integer> weights, Set<BackendId> dedicated) {
    public static final PoolBalancingConfig BY_REGISTRY = new PoolBalancingConfig(false, Map.of(), Set.of());
}
