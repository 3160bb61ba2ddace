package org.bolabaden.outrider.core.config;

import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;

/** Recognises the health checks that choose servers by their role, from the files alone. Pure. */
public final class RoleChecks {
    /** The port of Patroni's API, at which even {@code /} asks for the primary. */
    public static final int PATRONI_PORT = 8008;

    private static final Pattern ROLE = Pattern.compile(
            "(?i)(?<![a-z])(is)?(primary|master|leader|replica|slave|standby|read-write|in_recovery)(?![a-z])|/v1/sys/health(?![?])|(^| )/a?sync(hronous)?($|[ ?])");
    private static final Pattern OF_PATRONI = Pattern.compile("/(primary|master|leader|replica|read-write)([?].*)?");

    private RoleChecks() {}

    /** Returns true if a path, an expected text or a command names a role. */
    public static boolean namesRole(String text) {
        return ROLE.matcher(text).find();
    }

    /** Returns whether the service's check chooses by role; empty if the files do not tell. */
    public static Optional<Boolean> choosesByRole(Service service) {
        return service.standbys().or(() -> switch (service.backends().getFirst().check()) {
            case HealthCheckDefinition.Redis redis -> redis.role().map(_ -> true);
            case HealthCheckDefinition.Http http
            when namesRole(http.request().path() + " " + http.expect().body().orElse("")) -> Optional.of(true);
            case HealthCheckDefinition.Http http
            when asksPatroni(http) && service.section() == RegistrySection.TCP -> Optional.of(true);
            default -> Optional.empty();
        });
    }

    public static boolean asksPatroni(HealthCheckDefinition.Http http) {
        String path = http.request().path();
        return http.common()
                .port()
                .filter(port -> OF_PATRONI.matcher(path).matches() || (port == PATRONI_PORT && path.equals("/")))
                .isPresent();
    }
}
