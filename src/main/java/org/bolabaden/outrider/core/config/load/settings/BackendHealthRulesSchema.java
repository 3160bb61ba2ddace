package org.bolabaden.outrider.core.config.load.settings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.checks.CheckSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.FlapDamping;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.IsolationGuard;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.SlowPace;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;
import org.bolabaden.outrider.support.names.Endpoint;

/** Describes the keys of {@code health_checks:} that judge one backend. */
final class BackendHealthRulesSchema {
    private static final int MAX_WITNESSES = 16;
    private static final ScalarSchema<Integer> PENALTY = ScalarSchemas.wholeNumber("a penalty", 1, 100_000);

    private static final Key<Optional<Duration>> SLOW_INTERVAL = Key.optional(
                    "slow_interval",
                    ScalarSchemas.<Optional<Duration>>orOff(
                            CheckSchema.INTERVAL_SCHEMA.map(Optional::of), Optional.empty()),
                    "The interval for backends that have been down for slow_after.")
            .byDefault(Optional.of(SlowPace.DEFAULT.interval()), DurationText.of(SlowPace.DEFAULT.interval()));
    private static final Key<Duration> SLOW_AFTER = Key.optional(
            "slow_after",
            ScalarSchemas.duration("0s", "30d"),
            SlowPace.DEFAULT.after(),
            "How long a backend must be down before slow_interval applies.");

    private static final Key<Duration> HALF_LIFE = Key.optional(
            "half_life",
            ScalarSchemas.duration("1s", "1h"),
            FlapDamping.DEFAULT.halfLife(),
            "The half-life of the flapping penalty.");
    private static final Key<Integer> SUPPRESS = Key.optional(
            "suppress",
            PENALTY,
            FlapDamping.DEFAULT.suppress(),
            "The penalty from which a backend that goes down counts as flapping.");
    private static final Key<Integer> REUSE = Key.optional(
            "reuse",
            PENALTY,
            FlapDamping.DEFAULT.reuse(),
            "The penalty below which a backend is trusted again. Less than suppress.");
    private static final Key<Integer> CEILING = Key.optional(
            "ceiling",
            PENALTY,
            FlapDamping.DEFAULT.ceiling(),
            "The highest penalty. It limits how long a flapping backend stays out.");
    private static final Key<Optional<FlapDamping>> FLAP = Key.optional(
                    "flap",
                    new ShorthandSchema<>(
                            ScalarSchemas.<Optional<FlapDamping>>onOrOff(
                                    HealthCheckDampingSettings.DEFAULT.flap(), Optional.empty()),
                            FixedKeyMappingSchema.checked(
                                    "a mapping such as {half_life: 90s, suppress: 2400, reuse: 1500}",
                                    List.of(HALF_LIFE, SUPPRESS, REUSE, CEILING),
                                    BackendHealthRulesSchema::flap)),
                    "Keep a flapping backend out until it is steady. Defaults to off when Outrider runs with --haproxy,"
                            + " and for servers that your own haproxy.cfg checks.")
            .byDefault(HealthCheckDampingSettings.DEFAULT.flap(), "on");

    private static final Key<List<Endpoint>> WITNESSES = Key.optional(
            "witnesses",
            new ListSchema<>(ScalarSchemas.ENDPOINT, 0, "a list of at most " + MAX_WITNESSES + " addresses"),
            "More hosts to probe for a network partition, as host:port. A refused connection counts as reachable.");
    private static final Key<Optional<IsolationGuard>> ISOLATION = Key.optional(
                    "isolation",
                    new ShorthandSchema<>(
                            ScalarSchemas.<Optional<IsolationGuard>>onOrOff(
                                    HealthCheckDampingSettings.DEFAULT.isolation(), Optional.empty()),
                            FixedKeyMappingSchema.of(
                                    "a mapping such as {witnesses: [\"10.8.0.1:22\"]}",
                                    List.of(WITNESSES),
                                    BackendHealthRulesSchema::isolation)),
                    "Freeze the backends' health states while no other host responds, since that may be a"
                            + " network partition.")
            .byDefault(HealthCheckDampingSettings.DEFAULT.isolation(), "on");

    static final List<Key<?>> KEYS = List.of(SLOW_INTERVAL, SLOW_AFTER, FLAP, ISOLATION);

    private BackendHealthRulesSchema() {}

    static HealthCheckDampingSettings build(DecodedMapping mapping) {
        return new HealthCheckDampingSettings(
                mapping.value(SLOW_INTERVAL).map(interval -> new SlowPace(interval, mapping.value(SLOW_AFTER))),
                mapping.value(FLAP),
                mapping.value(ISOLATION),
                mapping.has(FLAP));
    }

    private static Optional<Optional<FlapDamping>> flap(DecodedMapping mapping) {
        int suppress = mapping.value(SUPPRESS);
        int reuse = mapping.value(REUSE);
        int ceiling = mapping.value(CEILING);
        if (reuse >= suppress || suppress > ceiling) {
            mapping.error("reuse is " + reuse + ", suppress " + suppress + " and ceiling " + ceiling
                    + ", expected reuse below suppress and suppress not above ceiling");
            return Optional.empty();
        }
        return Optional.of(Optional.of(new FlapDamping(mapping.value(HALF_LIFE), suppress, reuse, ceiling)));
    }

    private static Optional<IsolationGuard> isolation(DecodedMapping mapping) {
        List<Endpoint> witnesses = mapping.list(WITNESSES);
        if (witnesses.size() > MAX_WITNESSES) {
            mapping.error(WITNESSES, witnesses.size() + " witnesses, expected at most " + MAX_WITNESSES);
        }
        return Optional.of(new IsolationGuard(witnesses));
    }
}
