package org.bolabaden.outrider.core.haproxy.desired;

import org.bolabaden.outrider.core.haproxy.cfg.BackendSettings;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState.Server;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * Translates the plan's orders for the servers of a backend with a primary. Pure.
 *
 * <p>In a user's file, a hold is a mark that HAProxy's own check ends, so it does not outlast Outrider. That check also
 * takes over where Outrider cannot judge. If it tells no role, the replicas are put into maintenance instead, which
 * keeps them out while Outrider is stopped.
 *
 * @param ofUser whether the user has written the backend
 */
record PrimaryOrders(boolean ofUser, ActualState actual, HealthCheckTypeDetector checks, UserHaproxyConfig userFiles) {

    Server of(Server server) {
        return switch (server.options().order()) {
            case HOLD_NEW ->
                actual.serverStats().containsKey(new ServerRef(server.ref().backend(), ServerRef.WAITING))
                        ? server.with(ofUser ? Admin.MAINT : Admin.DRAIN, server.weight(), server.address())
                        : server.ordered(Order.SERVE_AS_IF_UP);
            case HOLD_ALL -> server.with(Admin.MAINT, server.weight(), server.address());
            case FENCE, FENCE_RIVAL -> ofUser && tellsNoRole(server.ref()) ? server.ordered(Order.OMIT) : server;
            case LEAVE_UNJUDGED ->
                ofUser
                        ? server.ordered(tellsNoRole(server.ref()) ? Order.AWAIT_CHECK : Order.APPLY)
                                .leftToHaproxy()
                        : server;
            default -> server;
        };
    }

    /** Returns true if HAProxy alone would certainly give a replica sessions. */
    private boolean tellsNoRole(ServerRef ref) {
        ServerState now = actual.servers().get(ref);
        ProxyStats row = actual.serverStats().get(ref);
        if (now == null || row == null || row.tracks() || now.agentConfigured() || !now.checkedWhereItServes()) {
            return false;
        }
        // The only backup gets no session while the primary lives, and HAProxy alone turns to it when that dies.
        if (row.backup() && actual.servers().keySet().stream().noneMatch(other -> isOtherBackup(other, ref))) {
            return false;
        }
        BackendSettings file = userFiles.settings().getOrDefault(ref.backend(), BackendSettings.UNREAD);
        return file.complete() ? !file.mayFindPrimary() : !now.checkConfigured() || checks.onlyConnect(now);
    }

    private boolean isOtherBackup(ServerRef other, ServerRef ref) {
        return other.backend().equals(ref.backend()) && !other.equals(ref) && actual.backup(other);
    }
}
