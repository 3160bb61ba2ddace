package org.bolabaden.outrider.core.config.load.settings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings.LatencyWeights;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;

/** Describes the keys of {@code health_checks:} that judge a pool as a whole. */
final class LoadBalancingRulesSchema {
    private static final Key<Duration> SLOW_START = Key.optional(
            "slow_start",
            ScalarSchemas.duration("1s", "1h"),
            "How long a recovered backend takes to ramp from 10 % to full weight. Default: off.");
    private static final Key<Percent> FLOOR = Key.optional(
            "floor",
            ScalarSchemas.PERCENT,
            LatencyWeights.DEFAULT.floor(),
            "The smallest share of its weight that a slow backend keeps.");
    private static final Key<Optional<LatencyWeights>> LATENCY_WEIGHTS = Key.optional(
                    "latency_weights",
                    new ShorthandSchema<>(
                            ScalarSchemas.<Optional<LatencyWeights>>onOrOff(
                                    Optional.of(LatencyWeights.DEFAULT), Optional.empty()),
                            FixedKeyMappingSchema.of(
                                    "a mapping such as {floor: 25%}",
                                    List.of(FLOOR), mapping -> Optional.of(new LatencyWeights(mapping.value(FLOOR))))),
                    "Give less traffic to a backend with a higher latency than the others.")
            .byDefault(Optional.of(LatencyWeights.DEFAULT), "on");
    private static final Key<Boolean> LOCAL_FIRST = Key.optional(
                    "local_first",
                    ScalarSchemas.onOrOff(true, false),
                    "Prefer a backend on this node unless it is overloaded. Always on for containers with"
                            + " Traefik labels.")
            .byDefault(true, "on");
    private static final Key<Percent> PANIC = Key.optional(
            "panic",
            ScalarSchemas.PERCENT,
            "If less than this share of a service's backends is up, all backends get traffic. Default: off.");

    static final List<Key<?>> KEYS = List.of(SLOW_START, LATENCY_WEIGHTS, LOCAL_FIRST, PANIC);

    private LoadBalancingRulesSchema() {}

    static LoadBalancingSettings build(DecodedMapping mapping) {
        return new LoadBalancingSettings(
                mapping.get(SLOW_START),
                mapping.value(LATENCY_WEIGHTS),
                mapping.get(PANIC),
                mapping.value(LOCAL_FIRST));
    }
}
