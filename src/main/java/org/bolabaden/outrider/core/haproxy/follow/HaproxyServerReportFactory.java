package org.bolabaden.outrider.core.haproxy.follow;

import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.RoleChecks;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.Layer7CheckFailure;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.core.health.standby.DatabaseRoleCheckRecognizer;

/** Translates what HAProxy's socket shows of a server into a {@link HaproxyServerReport}. Pure. */
record HaproxyServerReportFactory(ActualState actual, HaproxyCheckTimings checks) {
    /** Returns the server's report. The last one stays while a running check or a reload hides its details. */
    Optional<HaproxyServerReport> of(ServerRef ref, Optional<HaproxyServerReport> last) {
        return actual.server(ref).map(server -> {
            HaproxyServerReport now = of(server);
            boolean reloaded =
                    now.state() == HaproxyServerReport.State.UP && now.outcome() == HaproxyServerReport.Outcome.PENDING;
            return last.filter(known -> reloaded
                            ? known.isCheckedDown()
                            : known.state() == now.state() && known.message().equals(now.message()) && isVague(server))
                    .orElse(now);
        });
    }

    private boolean isVague(ServerState server) {
        return Optional.ofNullable(actual.serverStats().get(checked(server).ref()))
                .flatMap(ProxyStats::failure)
                .filter(Layer7CheckFailure::vague)
                .isPresent();
    }

    private HaproxyServerReport of(ServerState server) {
        ServerState checked = checked(server);
        ProxyStats row = actual.serverStats().get(checked.ref());
        if (row == null || !checked.checkEnabled()) {
            return new HaproxyServerReport(
                    state(server), HaproxyServerReport.Outcome.UNCHECKED, HaproxyServerReport.Purpose.HEALTH, "");
        }
        HaproxyServerReport.Outcome response =
                server.inMaintenance() ? HaproxyServerReport.Outcome.PENDING : response(checked, row);
        return new HaproxyServerReport(
                state(server),
                response,
                request(checked, row),
                response.fails() ? row.checkText().replace("* ", "") : "",
                checks.of(checked.ref(), actual));
    }

    /** Returns the server whose check counts for this one: the one that it tracks, or itself. */
    private ServerState checked(ServerState server) {
        ProxyStats row = actual.serverStats().get(server.ref());
        String[] names = (row == null ? "" : row.tracked()).split("/", -1);
        return names.length == 2 && ServerRef.isName(names[0]) && ServerRef.isName(names[1])
                ? actual.server(new ServerRef(names[0], names[1])).orElse(server)
                : server;
    }

    private static HaproxyServerReport.State state(ServerState server) {
        if (server.putIntoMaintenance()) {
            return HaproxyServerReport.State.MAINTENANCE;
        }
        if (server.unresolved() || server.address().isEmpty()) {
            return HaproxyServerReport.State.UNRESOLVED;
        }
        return server.operational() == 0 ? HaproxyServerReport.State.DOWN : HaproxyServerReport.State.UP;
    }

    private static HaproxyServerReport.Outcome response(ServerState server, ProxyStats row) {
        return switch (HealthCheckTypeDetector.result(row)) {
            // With HANA, "observe" has counted clients' errors, and no check has failed.
            case "", "INI", "UNK", "HANA" -> HaproxyServerReport.Outcome.PENDING;
            case "L4OK", "L6OK", "L7OK", "L7OKC", "PROCOK" -> HaproxyServerReport.Outcome.PASSED;
            case "L4CON", "L4TOUT" -> HaproxyServerReport.Outcome.NO_CONNECTION;
            case "L7STS", "L7RSP" ->
                declinedIf(row, failure -> DatabaseRoleCheckRecognizer.mayDeclineWith(failure.code()));
            // HAProxy waits for what a step expects until its timeout, however soon a replica has answered.
            case "L7TOUT" ->
                declinedIf(
                        row,
                        failure -> failure.expectedRole()
                                || failure.expectedAnything()
                                || (failure.vague() && !row.isHttp() && server.checkedWhereItServes()));
            case "PROCERR" -> HaproxyServerReport.Outcome.DECLINED;
            default -> HaproxyServerReport.Outcome.FAILED;
        };
    }

    private static HaproxyServerReport.Outcome declinedIf(ProxyStats row, Predicate<Layer7CheckFailure> test) {
        return row.failure().filter(test).isPresent()
                ? HaproxyServerReport.Outcome.DECLINED
                : HaproxyServerReport.Outcome.FAILED;
    }

    private static HaproxyServerReport.Purpose request(ServerState server, ProxyStats row) {
        if (row.failure()
                .filter(failure -> failure.expectedRole()
                        || (server.port() == DatabaseRoleCheckRecognizer.VAULT_PORT
                                && DatabaseRoleCheckRecognizer.isOfVaultStandby(failure.code())))
                .isPresent()) {
            return HaproxyServerReport.Purpose.ROLE;
        }
        if (row.isHttp()) {
            return HaproxyServerReport.Purpose.HEALTH;
        }
        if (server.checkedWhereItServes()) {
            return row.failure()
                            .filter(failure -> failure.inScript() || failure.vague())
                            .isPresent()
                    ? HaproxyServerReport.Purpose.PERHAPS_ROLE
                    : HaproxyServerReport.Purpose.HEALTH;
        }
        return server.checkPort() == RoleChecks.PATRONI_PORT
                ? HaproxyServerReport.Purpose.PATRONI
                : HaproxyServerReport.Purpose.PERHAPS_ROLE;
    }
}
