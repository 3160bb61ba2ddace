package org.bolabaden.outrider.health.weights;

import java.util.Map;
import org.bolabaden.outrider.config.registry.values.BackendId;

/**
 * What the proxy's own configuration says about one pool.
 *
 * @param fixed true if the weights must stay as they are
 * @param weights the configured weights, where they are not the registry's
 */
public record PoolBalancingConfig(boolean fixed, Map<BackendId, Integer> weights, Ejections ejections) {
    public static final PoolBalancingConfig BY_REGISTRY = new PoolBalancingConfig(false, Map.of(), Ejections.ALL);

    /** On what evidence a server may be ejected. */
    public enum Ejections {
        NONE,
        /** A lower weight would not move the requests, so a trial would prove nothing. */
        BY_FRONT_PAGE,
        ALL
    }
}
