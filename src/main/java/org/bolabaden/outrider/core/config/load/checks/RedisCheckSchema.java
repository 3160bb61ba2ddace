package org.bolabaden.outrider.core.config.load.checks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.support.secret.LoginCredentials;

/** Describes the keys of a Redis check. */
public final class RedisCheckSchema implements CheckKind {
    public static final ScalarSchema<String> USER_NAME =
            ScalarSchemas.matching("a user's name", "1 to 128 visible characters", "[\\x21-\\x7e]{1,128}");
    public static final ScalarSchema<Duration> LAG = ScalarSchemas.duration("1s", "1d");
    private static final Key<HealthCheckDefinition.Redis.Role> ROLE = Key.optional(
            "role",
            ScalarSchemas.word(
                    "a role",
                    List.of(HealthCheckDefinition.Redis.Role.PRIMARY, HealthCheckDefinition.Redis.Role.REPLICA),
                    HealthCheckDefinition.Redis.Role::word),
            "The required Redis role. A replica's link to its primary must be up. Default: either.");
    private static final Key<Duration> MAX_LAG =
            Key.optional("max_lag", LAG, "The maximum time since a replica last heard from its primary.");
    private static final Key<String> USER = Key.optional("user", USER_NAME, "The ACL user. Default: the default user.");
    private static final Key<Path> PASSWORD_FILE = FilePathSchemas.limited(
            "password_file",
            "File with the password in its first line. Read again every 10 s, and when it is refused.");

    @Override
    public String word() {
        return "redis";
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(ROLE, MAX_LAG, USER, PASSWORD_FILE, TlsOptionsSchema.TLS);
    }

    @Override
    public void verify(DecodedValuesByKey own, ErrorCollector errors) {
        if (own.get(PASSWORD_FILE).isEmpty()) {
            own.located(USER)
                    .ifPresent(user -> errors.add(user, "a user without a password, expected password_file beside it"));
        }
    }

    @Override
    public HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own) {
        return new HealthCheckDefinition.Redis(
                common,
                own.get(ROLE),
                own.get(MAX_LAG),
                own.get(PASSWORD_FILE).map(file -> new LoginCredentials(own.get(USER), file)),
                own.get(TlsOptionsSchema.TLS));
    }
}
