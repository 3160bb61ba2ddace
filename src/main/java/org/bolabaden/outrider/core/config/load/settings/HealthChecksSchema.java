package org.bolabaden.outrider.core.config.load.settings;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.checks.CheckSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.NodeSettings.HealthChecks;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;

/** Describes {@code health_checks:}. */
final class HealthChecksSchema {
    private static final HealthChecks DEFAULTS = HealthChecks.DEFAULT;
    private static final BigDecimal MAX_JITTER = new BigDecimal("0.5");

    private static final Key<Duration> INTERVAL = Key.optional(
            "interval",
            CheckSchema.INTERVAL_SCHEMA,
            DEFAULTS.schedule().interval(),
            "The time from the start of a check to the start of the next.");
    private static final Key<Duration> TIMEOUT = Key.optional(
            "timeout",
            CheckSchema.TIMEOUT_SCHEMA,
            DEFAULTS.schedule().timeout(),
            "The timeout for the whole check, including the DNS lookup.");
    private static final Key<Integer> FAILURES = Key.optional(
            "consecutive_failures",
            ScalarSchemas.wholeNumber("a number of checks", 1, 100),
            DEFAULTS.consecutiveFailures(),
            "Failed checks in a row that take a backend out.");
    private static final Key<Integer> RECOVERY = Key.optional(
            "recovery",
            ScalarSchemas.wholeNumber("a number of checks", 1, 100),
            DEFAULTS.recovery(),
            "Passed checks in a row that bring it back.");
    private static final Key<Duration> FAST_INTERVAL = Key.optional(
            "fast_interval",
            CheckSchema.INTERVAL_SCHEMA,
            DEFAULTS.fastInterval(),
            "The interval while a backend is in transition between up and down, like HAProxy's fastinter.");
    private static final Key<Double> JITTER = Key.optional(
                    "jitter",
                    new ScalarSchema<>(
                            "a share",
                            "a number from 0 to 0.5 or a percentage from 0% to 50%",
                            Set.of(Scalar.Type.NUMBER, Scalar.Type.WHOLE_NUMBER, Scalar.Type.TEXT),
                            HealthChecksSchema::share,
                            schema -> {
                                ArrayNode any = schema.putArray("anyOf");
                                any.addObject()
                                        .put("type", "number")
                                        .put("minimum", 0)
                                        .put("maximum", 0.5);
                                any.addObject().put("type", "string").put("pattern", "^[0-9]{1,2}(\\.[0-9]{1,3})?%$");
                            },
                            ScalarSchema.Repeated.AMOUNTS),
                    "Shortens each interval at random, by up to this share.")
            .byDefault(DEFAULTS.jitter(), "20%");
    private static final Key<Integer> MAX_CONCURRENT = Key.optional(
            "max_concurrent",
            ScalarSchemas.wholeNumber("a number of checks", 1, 65_536),
            DEFAULTS.maxConcurrent(),
            "The maximum number of concurrent health checks. Further checks wait, and do not fail. A low"
                    + " open-file limit reduces it.");
    private static final Key<Boolean> PASSIVE = Key.optional(
                    "passive",
                    ScalarSchemas.onOrOff(true, false),
                    "Passive health checks and outlier detection: check a backend at once when HAProxy counts errors, and eject a backend that fails requests while another copy does not.")
            .byDefault(DEFAULTS.passive(), "on");

    static final Schema<HealthChecks> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {interval: 2s, timeout: 500ms}",
            Stream.of(
                            List.of(
                                    INTERVAL,
                                    TIMEOUT,
                                    FAILURES,
                                    RECOVERY,
                                    FAST_INTERVAL,
                                    JITTER,
                                    MAX_CONCURRENT,
                                    PASSIVE),
                            BackendHealthRulesSchema.KEYS,
                            LoadBalancingRulesSchema.KEYS,
                            List.of(FrontDoorSchema.KEY))
                    .<Key<?>>flatMap(List::stream)
                    .toList(),
            mapping -> new HealthChecks(
                    new HealthCheckDefinition.Schedule(mapping.value(INTERVAL), mapping.value(TIMEOUT)),
                    mapping.value(FAILURES),
                    mapping.value(RECOVERY),
                    mapping.value(FAST_INTERVAL),
                    mapping.value(JITTER),
                    mapping.value(MAX_CONCURRENT),
                    mapping.value(PASSIVE),
                    BackendHealthRulesSchema.build(mapping),
                    LoadBalancingRulesSchema.build(mapping),
                    mapping.value(FrontDoorSchema.KEY)));

    private HealthChecksSchema() {}

    private static Optional<Double> share(String text) {
        if (!text.matches("[0-9]{1,3}(\\.[0-9]{1,6})?%?")) {
            return Optional.empty();
        }
        BigDecimal share = text.endsWith("%")
                ? new BigDecimal(text.substring(0, text.length() - 1)).movePointLeft(2)
                : new BigDecimal(text);
        return Optional.of(share).filter(s -> s.compareTo(MAX_JITTER) <= 0).map(BigDecimal::doubleValue);
    }
}
