package org.bolabaden.outrider.core.health.standby;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RoleChecks;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/** Recognises the responses of a standby to a check of its role. Pure. */
public final class DatabaseRoleCheckRecognizer {
    public static final int VAULT_PORT = 8200;

    private static final int POSTGRES_PORT = 5432;
    private static final Pattern OF_HEALTH = Pattern.compile("(?i)health|read(y|iness|-only)|live|ping");
    // With these statuses a server says that it is broken, and not that it has another role.
    private static final Set<Integer> BROKEN = Set.of(500, 501, 502, 504);

    private DatabaseRoleCheckRecognizer() {}

    /** Returns true if a standby may answer a check with this HTTP status. */
    public static boolean mayDeclineWith(int status) {
        return !BROKEN.contains(status);
    }

    /** Returns true for the statuses of Vault's standbys.  */
    public static boolean isOfVaultStandby(int status) {
        return status == 429 || status == 473;
    }

    /**
     * Returns true if Outrider's check is plainly about health, so that its failure is a fault whatever HAProxy's check
     * asks.
     */
    static boolean asksForHealth(HealthCheckDefinition check) {
        return check instanceof HealthCheckDefinition.Http http
                && !RoleChecks.namesRole(http.request().path())
                && OF_HEALTH.matcher(http.request().path()).find();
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
        return service.readsOf().isEmpty()
                && RoleChecks.choosesByRole(service).orElse(false)
                && declines(backend.check(), result);
    }

    /** PostgreSQL holds no bare connection against a host. MySQL does, and its ports are from 3300 to 3399. */
    static boolean isPostgres(Backend backend, Optional<HaproxyServerReport> report) {
        int port = backend.address().port();
        boolean patroni = (backend.check() instanceof HealthCheckDefinition.Http http && RoleChecks.asksPatroni(http))
                || report.filter(reported -> reported.purpose() == HaproxyServerReport.Purpose.PATRONI)
                        .isPresent();
        return port == POSTGRES_PORT || (patroni && port / 100 != 33);
    }
}
