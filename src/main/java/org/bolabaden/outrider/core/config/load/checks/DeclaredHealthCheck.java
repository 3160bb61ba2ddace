package org.bolabaden.outrider.core.config.load.checks;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;

/**
 * A {@code check:} as it is written at one level. Missing keys are inherited, one by one, from the next level: service,
 * section defaults, defaults, this node's {@code health_checks}.
 *
 * @param kind the kind of check
 * @param written the keys that are written at this level
 * @param parts the checks that it combines; empty for a single check
 */
public record DeclaredHealthCheck(Optional<CheckKind> kind, DecodedValuesByKey written, Optional<Parts> parts) {
    public static final DeclaredHealthCheck NOTHING =
            new DeclaredHealthCheck(Optional.empty(), DecodedValuesByKey.NONE, Optional.empty());

    /**
     * The checks that are combined under {@code all:} or {@code any:}.
     *
     * @param mode how many must pass
     * @param checks 1 to 16 checks, each of which inherits from the enclosing check
     */
    public record Parts(HealthCheckDefinition.Several.Mode mode, List<DeclaredHealthCheck> checks) {}

    /**
     * Returns this level overridden by a more specific one. A change of type drops the keys of the old type, and
     * setting a type drops inherited parts.
     */
    public DeclaredHealthCheck under(DeclaredHealthCheck nearer) {
        boolean changes = kind.isPresent() && nearer.kind.isPresent() && !kind.equals(nearer.kind);
        return new DeclaredHealthCheck(
                nearer.kind.or(() -> kind),
                (changes ? written.only(CheckSchema.COMMON) : written).under(nearer.written),
                nearer.parts.or(() -> nearer.kind.isPresent() ? Optional.empty() : parts));
    }

    /**
     * Returns the settings that the checks under {@code all:} or {@code any:} inherit: this enclosing check's own keys,
     * with the given kind.
     */
    public DeclaredHealthCheck baseForParts(CheckKind actual) {
        return new DeclaredHealthCheck(Optional.of(actual), written, Optional.empty());
    }

    /** Reports the keys at this level that a check of the given kind cannot have. */
    public void refuseUnfit(CheckKind actual, ErrorCollector errors) {
        for (Key<?> key : CheckKinds.KEYS) {
            written.located(key)
                    .filter(value -> !actual.takes(key, value.value()))
                    .ifPresent(unfit -> errors.add(
                            unfit,
                            "does not fit a check of type " + actual.word() + ", expected "
                                    + (actual.keys().contains(key) && actual.equals(CheckKinds.HTTP)
                                            ? "a status such as 200, or {body: TEXT}"
                                            : "type: " + CheckKinds.taking(key, unfit.value()))));
        }
    }

    /**
     * Builds the check with the remaining defaults, and reports required keys that no level sets.
     *
     * @param serviceName the name of the service, where a missing key is reported
     * @param addressOf maps a node's name to its address, and any other host to itself
     */
    public HealthCheckDefinition resolve(
            CheckKind actual,
            ValueWithPosition<?> serviceName,
            HealthCheckDefinition.Schedule defaultSchedule,
            UnaryOperator<String> addressOf,
            ErrorCollector errors) {
        actual.verify(written, errors);
        actual.required().stream()
                .filter(key -> !written.has(key))
                .forEach(key -> errors.add(
                        serviceName.position(),
                        serviceName.path() + ".check." + key.name() + ": is missing for a check of type "
                                + actual.word() + ", expected " + key.schema().expected()));
        return actual.build(common(defaultSchedule, addressOf), written);
    }

    /** Returns the settings that every kind of check has. */
    public HealthCheckDefinition.Common common(
            HealthCheckDefinition.Schedule defaultSchedule, UnaryOperator<String> addressOf) {
        return new HealthCheckDefinition.Common(
                new HealthCheckDefinition.Schedule(
                        written.get(CheckSchema.INTERVAL).orElse(defaultSchedule.interval()),
                        written.get(CheckSchema.TIMEOUT).orElse(defaultSchedule.timeout())),
                written.get(CheckSchema.ADDRESS).map(addressOf),
                written.get(CheckSchema.PORT));
    }
}
