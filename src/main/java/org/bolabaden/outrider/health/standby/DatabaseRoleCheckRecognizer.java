package org.bolabaden.outrider.health.standby;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.RegistrySection;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.checks.HealthCheckDefinition;
import org.bolabaden.outrider.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.probe.ProbeResult;

/** Recognises the checks that choose servers by their role, and the responses of a standby. Pure. */
public final class DatabaseRoleCheckRecognizer {
    /** The port of Patroni's API, at which even {@code /} asks for the primary. */
    public static final int PATRONI_PORT = 8008;

    public static final int VAULT_PORT = 8200;

    private static final int POSTGRES_PORT = 5432;
    private static final Pattern ROLE = Pattern.compile(
            "(?i)(?<![a-z])(is)?(primary|master|leader|replica|slave|standby|read-write|in_recovery)(?![a-z])|/v1/sys/health(?![?])|(^| )/a?sync(hronous)?($|[ ?])");
    private static final Pattern OF_PATRONI = Pattern.compile("/(primary|master|leader|replica|read-write)([?].*)?");
    private static final Pattern OF_HEALTH = Pattern.compile("(?i)health|read(y|iness|-only)|live|ping");
    // With these statuses a server says that it is broken, and not that it has another role.
    private static final Set<Integer> BROKEN = Set.of(500, 501, 502, 504);

    private DatabaseRoleCheckRecognizer() {}

    /** Returns true if a path, an expected text or a command names a role. */
    public static boolean namesRole(String text) {
        return ROLE.matcher(text).find();
    }

    /** Returns true if a standby may answer a check with this HTTP status. */
    public static boolean mayDeclineWith(int status) {
        return !BROKEN.contains(status);
    }

    /** Returns true for the statuses of Vault's standbys.  */
    public static boolean isOfVaultStandby(int status) {
        return status == 429 || status == 473;
    }

    /** Returns whether the service's check chooses by role, as far as the files tell. */
    static Optional<Boolean> byFiles(Service service) {
        return service.standbys().or(() -> switch (service.backends().getFirst().check()) {
            case HealthCheckDefinition.Redis redis -> redis.role().map(_ -> true);
            case HealthCheckDefinition.Http http
            when namesRole(http.request().path() + " " + http.expect().body().orElse("")) -> Optional.of(true);
            case HealthCheckDefinition.Http http
            when asksPatroni(http) && service.section() == RegistrySection.TCP -> Optional.of(true);
            default -> Optional.empty();
        });
    }

    /**
     * Returns true if Outrider's check is plainly about health, so that its failure is a fault whatever HAProxy's check
     * asks.
     */
    static boolean asksForHealth(HealthCheckDefinition check) {
        return check instanceof HealthCheckDefinition.Http http
                && !namesRole(http.request().path())
                && OF_HEALTH.matcher(http.request().path()).find();
    }

    private static boolean asksPatroni(HealthCheckDefinition.Http http) {
        String path = http.request().path();
        return http.common()
                .port()
                .filter(port -> OF_PATRONI.matcher(path).matches() || (port == PATRONI_PORT && path.equals("/")))
                .isPresent();
    }

    /** Returns true if the backend has answered the check with a no. */
    static boolean declines(HealthCheckDefinition check, ProbeResult result) {
        if (isSealedVault(check, result)) {
            return false;
        }
        return result.failure()
                .filter(reason -> (reason.isWrongResponse() && mayDeclineWith(result.status()))
                        || reason.kind().equals(FailureReason.Kind.UNEXPECTED)
                        || reason.detail().equals("is_replica")
                        || reason.detail().equals("is_primary"))
                .isPresent();
    }

    static boolean isSealedVault(HealthCheckDefinition check, ProbeResult result) {
        return result.status() == 503
                && check instanceof HealthCheckDefinition.Http http
                && http.request().path().startsWith("/v1/sys/health");
    }

    /** Returns true if the files have a check by role, and the result is a standby's response to it. */
    public static boolean showsStandby(Service service, Backend backend, ProbeResult result) {
        return service.readsOf().isEmpty() && byFiles(service).orElse(false) && declines(backend.check(), result);
    }

    /** PostgreSQL holds no bare connection against a host. MySQL does, and its ports are from 3300 to 3399. */
    static boolean isPostgres(Backend backend, Optional<HaproxyServerReport> report) {
        int port = backend.address().port();
        boolean patroni = (backend.check() instanceof HealthCheckDefinition.Http http && asksPatroni(http))
                || report.filter(reported -> reported.purpose() == HaproxyServerReport.Purpose.PATRONI)
                        .isPresent();
        return port == POSTGRES_PORT || (patroni && port / 100 != 33);
    }
}
