package org.bolabaden.outrider.core.health.weights;

import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * What the proxy's own configuration says about one pool.
 *
 * @param fixed true if the weights must stay as they are
 * @param weights the configured weights, where they are not the registry's
 * @param down the servers that the proxy has down, such as those that pass their checks and wait for their rise
 */
public record PoolBalancingConfig(
        boolean fixed, Map<BackendId, Integer> weights, Ejections ejections, Set<BackendId> down) {
    public static final PoolBalancingConfig BY_REGISTRY =
            new PoolBalancingConfig(false, Map.of(), Ejections.ALL, Set.of());

    /** On what evidence a server may be ejected. */
    public enum Ejections {
        NONE,
        /** A lower weight would not move the requests, so a trial would prove nothing. */
        BY_FRONT_PAGE,
        /** Under {@code leastconn}, rests move the requests of a trial in place of its weight. */
        ALSO_BY_RESTS,
        ALL
    }
}
