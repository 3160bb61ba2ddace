package org.bolabaden.outrider.core.config.settings;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.Percent;

/**
 * The rules that adjust a pool beyond taking backends in and out.
 * docs/reference/services.md#load-balancing explains them.
 *
 * @param slowStart how long a backend that recovered takes to reach its full weight; 1 s to 1 h; empty: none
 * @param latencyWeights how slow responses cost weight; empty: not at all
 * @param panic the share of healthy backends below which a service's verdicts are ignored; 1 to 100 %; empty: never
 *     ignored
 * @param localFirst whether a backend on this node gets all clients while it keeps up
 */
public record LoadBalancingSettings(
        Optional<Duration> slowStart,
        Optional<LatencyWeights> latencyWeights,
        Optional<Percent> panic,
        boolean localFirst) {

    public static final LoadBalancingSettings DEFAULT =
            new LoadBalancingSettings(Optional.empty(), Optional.of(LatencyWeights.DEFAULT), Optional.empty(), true);

    /**
     * Lowers the weight of backends that answer clients more slowly than the others.
     *
     * @param floor the smallest share of its weight that a backend keeps; 1 to 100 %
     */
    public record LatencyWeights(Percent floor) {
        public static final LatencyWeights DEFAULT = new LatencyWeights(new Percent(2));

        public LatencyWeights {
            floor.requireSome("floor");
        }
    }

    public LoadBalancingSettings {
        panic.ifPresent(share -> share.requireSome("panic"));
        slowStart.ifPresent(time -> {
            if (time.compareTo(Duration.ofSeconds(1)) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
                throw new IllegalArgumentException("slow_start out of range: " + time + " (1s to 1h)");
            }
        });
    }
}
