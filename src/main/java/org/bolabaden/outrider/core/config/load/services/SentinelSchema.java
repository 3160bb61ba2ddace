package org.bolabaden.outrider.core.config.load.services;

import com.fasterxml.jackson.databind.node.BooleanNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.config.load.checks.RedisCheckSchema;
import org.bolabaden.outrider.core.config.load.checks.TlsOptionsSchema;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.DuplicateNameChecker;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** Describes {@code sentinel:} of a tcp service. */
final class SentinelSchema {
    private static final Key<String> MASTER = Key.required(
            "master",
            ScalarSchemas.matching(
                    "the name of a Sentinel master", "letters, digits, '.', '-' and '_'", "[A-Za-z0-9._-]{1,128}"),
            "The master name in the Sentinels' configuration.");
    private static final Key<List<ValueWithPosition<Endpoint>>> SENTINELS = Key.required(
            "sentinels",
            new ListSchema<>(
                    new RestrictedSchema<>(
                                    ScalarSchemas.ENDPOINT,
                                    (rightsCheck, sentinel) -> rightsCheck.ofHost(sentinel.host()))
                            .located(),
                    1,
                    "a list such as [\"node1:26379\", \"node2:26379\", \"node3:26379\"]"),
            "All sentinels. A majority of them must agree.");
    private static final Key<String> USER = Key.optional(
            "user",
            RedisCheckSchema.USER_NAME,
            "The ACL user for Redis, and for the sentinels unless they have their own credentials."
                    + " Default: the default user.");
    private static final Key<Path> PASSWORD_FILE = FilePathSchemas.limited(
            "password-file",
            "File with the password for Redis in its first line, and for the sentinels unless they have one of their"
                    + " own.");
    private static final Key<String> SENTINEL_USER = Key.optional(
            "sentinel-user",
            RedisCheckSchema.USER_NAME,
            "The ACL user for the sentinels. Default: the value of `user`;"
                    + " if sentinel-password-file is set, Redis's default user.");
    private static final Key<Path> SENTINEL_PASSWORD_FILE = FilePathSchemas.limited(
            "sentinel-password-file",
            "File with the password for the sentinels in its first line. Default: password-file.");
    private static final Key<HealthCheckTlsSettings> TLS = Key.optional(
                    "tls",
                    TlsOptionsSchema.SCHEMA,
                    "Enables or configures TLS to Redis. Certificates are always" + " verified.")
            .byDefault(HealthCheckTlsSettings.OFF, BooleanNode.FALSE);
    private static final Key<HealthCheckTlsSettings> SENTINEL_TLS =
            Key.optional("sentinel-tls", TlsOptionsSchema.SCHEMA, "TLS to the sentinels. Default: same as tls.");
    private static final Key<Duration> ISOLATION = Key.optional(
            "isolation",
            ScalarSchemas.duration("1s", "1d"),
            "Take the primary out when no majority of the sentinels has answered for this long. Default: never. See"
                    + " docs/reference/services.md#redis first.");

    static final FixedKeyMappingSchema<DecodedValuesByKey> SCHEMA = FixedKeyMappingSchema.checked(
            "a mapping with master and sentinels",
            List.of(
                    MASTER,
                    SENTINELS,
                    USER,
                    PASSWORD_FILE,
                    SENTINEL_USER,
                    SENTINEL_PASSWORD_FILE,
                    TLS,
                    SENTINEL_TLS,
                    ISOLATION),
            SentinelSchema::verified);

    private SentinelSchema() {}

    private static Optional<DecodedValuesByKey> verified(DecodedMapping mapping) {
        if (!mapping.has(PASSWORD_FILE)) {
            refuseUser(USER, "password-file", mapping);
            if (!mapping.has(SENTINEL_PASSWORD_FILE)) {
                refuseUser(SENTINEL_USER, "sentinel-password-file or password-file", mapping);
            }
        }
        boolean complete =
                mapping.get(MASTER).isPresent() && !mapping.list(SENTINELS).isEmpty();
        return complete ? Optional.of(mapping) : Optional.empty();
    }

    private static void refuseUser(Key<String> user, String missing, DecodedMapping mapping) {
        if (mapping.get(user).isPresent()) {
            mapping.error(user, "a user without a password, expected " + missing + " beside it");
        }
    }

    /** Builds the Sentinel settings, once the addresses of the nodes are known. */
    static SentinelSettings resolve(DecodedValuesByKey written, NodeLookup lookup, ErrorCollector errors) {
        Optional<String> own = written.get(SENTINEL_USER);
        Optional<LoginCredentials> redis =
                written.get(PASSWORD_FILE).map(file -> new LoginCredentials(written.get(USER), file));
        // If the Sentinels have their own password, it is unlikely to belong to the Redis user, so that user is not
        // inherited.
        Optional<LoginCredentials> login = written.get(SENTINEL_PASSWORD_FILE)
                .map(file -> new LoginCredentials(own, file))
                .or(() -> redis.map(both -> new LoginCredentials(own.or(both::user), both.passwordFile())));
        HealthCheckTlsSettings tls = written.value(TLS);
        return new SentinelSettings(
                written.value(MASTER),
                reached(written.value(SENTINELS), lookup, errors),
                redis,
                login,
                tls,
                written.get(SENTINEL_TLS).orElse(tls),
                written.get(ISOLATION));
    }

    /**
     * Resolves the Sentinels' addresses and reports duplicates. A Sentinel listed twice, even under two names, would
     * count twice in every majority.
     */
    private static List<Endpoint> reached(
            List<ValueWithPosition<Endpoint>> sentinels, NodeLookup lookup, ErrorCollector errors) {
        DuplicateNameChecker duplicates = new DuplicateNameChecker("duplicate sentinel", errors);
        List<Endpoint> reached = new ArrayList<>();
        for (ValueWithPosition<Endpoint> written : sentinels) {
            Endpoint at = written.value();
            Endpoint target = new Endpoint(lookup.addressOf(at.host()), at.port());
            duplicates.claim(new Endpoint(NodeLookup.lower(target.host()), target.port()), written);
            reached.add(target);
        }
        return reached;
    }
}
