package org.bolabaden.outrider.core.config.load.checks;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;

/** Describes {@code check:}, with the keys that all kinds of check share and those of each kind. */
public final class CheckSchema {
    public static final ScalarSchema<Duration> INTERVAL_SCHEMA = ScalarSchemas.duration("50ms", "1d");
    public static final ScalarSchema<Duration> TIMEOUT_SCHEMA = ScalarSchemas.duration("1ms", "1m");

    private static final Key<CheckKind> TYPE = Key.optional(
            "type",
            ScalarSchemas.word("a type of check", CheckKinds.ALL, CheckKind::word),
            "The kind of check. Default: http for http services, tcp for tcp services.");
    static final Key<Duration> INTERVAL = Key.optional(
            "interval",
            INTERVAL_SCHEMA,
            "The time from the start of a check to the start of the next. Default: health_checks.interval.");
    static final Key<Duration> TIMEOUT = Key.optional(
            "timeout",
            TIMEOUT_SCHEMA,
            "The timeout for the whole check, including the DNS lookup. Default: health_checks.timeout.");
    static final Key<String> ADDRESS = Key.optional(
            "address",
            RestrictedSchema.host(ScalarSchemas.HOST),
            "The host to check, if not the one that gets the traffic.");
    static final Key<Integer> PORT =
            Key.optional("port", ScalarSchemas.PORT, "The port to check, if not the one that gets the traffic.");
    /** The keys that every kind of check has. */
    static final List<Key<?>> COMMON = List.of(ADDRESS, PORT, INTERVAL, TIMEOUT);

    private static final Schema<List<DeclaredHealthCheck>> PARTS = new ListSchema<>(
            FixedKeyMappingSchema.of(
                            "a mapping such as {type: tcp, port: 9000}",
                            keys(ADDRESS, PORT, TIMEOUT),
                            mapping -> one(mapping, Optional.empty()))
                    .refusing(Map.of(
                            "interval", "belongs to the whole check; move it up, next to 'all' or 'any'",
                            "all", "cannot be nested inside another 'all' or 'any'",
                            "any", "cannot be nested inside another 'all' or 'any'")),
            1,
            "a list of checks such as [{path: /_healthz}, {type: tcp, port: 9000}]");
    private static final Key<List<DeclaredHealthCheck>> ALL = Key.optional(
            "all",
            PARTS,
            "Up to 16 checks that must all pass. Each inherits this check's keys, except interval, and can"
                    + " override them.");
    private static final Key<List<DeclaredHealthCheck>> ANY =
            Key.optional("any", PARTS, "Like all, but only one of the checks has to pass.");

    public static final Schema<DeclaredHealthCheck> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {type: http, path: /_healthz}",
            keys(ALL, ANY, ADDRESS, PORT, INTERVAL, TIMEOUT),
            mapping -> one(mapping, parts(mapping)));

    private CheckSchema() {}

    private static List<Key<?>> keys(Key<?>... common) {
        return Stream.of(Stream.of(TYPE), CheckKinds.KEYS.stream(), Stream.of(common))
                .<Key<?>>flatMap(keys -> keys)
                .toList();
    }

    private static DeclaredHealthCheck one(DecodedMapping mapping, Optional<DeclaredHealthCheck.Parts> parts) {
        DeclaredHealthCheck check = new DeclaredHealthCheck(mapping.get(TYPE), mapping, parts);
        check.kind().ifPresent(kind -> check.refuseUnfit(kind, mapping.cursor().errors()));
        return check;
    }

    private static Optional<DeclaredHealthCheck.Parts> parts(DecodedMapping mapping) {
        if (mapping.has(ALL) && mapping.has(ANY)) {
            mapping.error("has both 'all' and 'any', expected one of them");
        }
        return parts(mapping, ALL, HealthCheckDefinition.Several.Mode.ALL)
                .or(() -> parts(mapping, ANY, HealthCheckDefinition.Several.Mode.ANY));
    }

    private static Optional<DeclaredHealthCheck.Parts> parts(
            DecodedMapping mapping, Key<List<DeclaredHealthCheck>> key, HealthCheckDefinition.Several.Mode mode) {
        List<DeclaredHealthCheck> written = mapping.list(key);
        if (written.size() > HealthCheckDefinition.Several.MAX_PARTS) {
            mapping.error(key, "too many checks, expected at most " + HealthCheckDefinition.Several.MAX_PARTS);
        }
        List<DeclaredHealthCheck> parts =
                written.stream().limit(HealthCheckDefinition.Several.MAX_PARTS).toList();
        return parts.isEmpty() ? Optional.empty() : Optional.of(new DeclaredHealthCheck.Parts(mode, parts));
    }
}
