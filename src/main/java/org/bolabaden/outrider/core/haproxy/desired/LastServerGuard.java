package org.bolabaden.outrider.core.haproxy.desired;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState.Pool;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState.Server;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * Keeps the last serving servers of a pool in service. A plan goes by our checks, and does not see that HAProxy holds
 * their replacements down. So a serving server stays as it is while no other would serve, unless a check that had
 * passed before now finds it dead, or an operator forces it out. If HAProxy's own check in a user's file finds it
 * alive, only the operator can take it out. A hand-written server that we have taken out already is given back to
 * that check when no other server is left. Without such a check, it comes back if it still answers ours. Pure.
 */
final class LastServerGuard {
    private LastServerGuard() {}

    /**
     * Returns the pool, with its last serving servers left as they are if no other server would serve.
     *
     * @param serversByBackend HAProxy's servers by their backends
     */
    static Pool kept(Pool pool, ActualState actual, Map<String, List<ServerState>> serversByBackend) {
        // A followed backup server may be a page of apologies, which replaces no server that still answers.
        boolean backupsCount = pool.servers().stream().noneMatch(server -> stillAnswers(server, actual));
        if (pool.singlePrimary()
                || pool.servers().stream()
                        .filter(server -> backupsCount || !actual.backup(server.ref()))
                        .anyMatch(server -> serves(server, pool, actual))) {
            return pool;
        }
        Set<ServerRef> ruled = new HashSet<>(pool.surplus());
        pool.servers().forEach(server -> ruled.add(server.ref()));
        Set<String> backends = new HashSet<>();
        ruled.forEach(server -> backends.add(server.backend()));
        boolean othersServe = backends.stream()
                .flatMap(backend -> serversByBackend.getOrDefault(backend, List.of()).stream())

                // An unlisted backup server may be a page of apologies, which replaces no server.
                .filter(server -> !pool.handWritten() || !actual.backup(server.ref()))
                .anyMatch(server -> !ruled.contains(server.ref()) && server.serving());
        return othersServe ? pool : held(pool, actual);
    }

    private static boolean stillAnswers(Server server, ActualState actual) {
        return server.followed()
                && !actual.backup(server.ref())
                && !server.is(Order.KEEP_DRAINED)
                && (server.is(Order.PREFER_TO_NONE) || server.is(Order.RESERVE));
    }

    private static boolean serves(Server server, Pool pool, ActualState actual) {
        return server.ready()
                && server.weight().value() > 0
                && actual.server(server.ref())
                        .filter(now -> now.serving() || (!pool.handWritten() && comesUp(now)))
                        .isPresent();
    }

    /**
     * Returns true if the server will be up once it is ready: always after maintenance, else if HAProxy's check agrees.
     */
    private static boolean comesUp(ServerState now) {
        return now.admin() == Admin.MAINT || now.operational() > 0;
    }

    /**
     * Returns true if the server is better than none: nothing proves it dead, or HAProxy's own check in a user's file
     * finds it alive. If it is dead after all, that check will notice.
     */
    private static boolean mayStay(Server server, ServerState now, Pool pool) {
        boolean contested = pool.handWritten() && mayBeAlive(server, now) && server.admin() == Admin.MAINT;
        return contested || server.options().keptIfLast();
    }

    private static boolean mayBeAlive(Server server, ServerState now) {
        return now.checkEnabled()
                || (!now.checkConfigured()
                        && (server.is(Order.PREFER_TO_NONE) || (server.followed() && !server.is(Order.AWAIT_CHECK))));
    }

    private static Server kept(Server server, ServerState now, Pool pool) {
        if (pool.handWritten() && server.ready() && server.weight().value() == 0) {
            return server.with(Admin.READY, new Weight(now.initialWeight()), server.address());
        }
        if (!mayStay(server, now, pool)) {
            return server;
        }
        if (pool.handWritten()
                && server.admin() == Admin.MAINT
                && mayBeAlive(server, now)
                && now.admin() == Admin.READY
                && !server.is(Order.BLOCK)
                && !server.is(Order.KEEP_DRAINED)) {
            return server.asIfUp(server.weight().value() == 0 ? new Weight(now.initialWeight()) : server.weight());
        }
        Weight weight = pool.handWritten() && server.weight().value() > 0 ? server.weight() : new Weight(now.weight());
        return now.serving() ? server.with(now.admin(), weight, server.address()) : server;
    }

    private static Pool held(Pool pool, ActualState actual) {
        List<Server> servers = pool.servers().stream()
                .map(server -> actual.server(server.ref())
                        .map(now -> kept(server, now, pool))
                        .orElse(server))
                .toList();
        // Put off removing serving servers that left the registry while any server of the pool awaits its first check.
        boolean awaited = pool.servers().stream().anyMatch(server -> server.is(Order.AWAIT_CHECK));
        List<ServerRef> surplus = pool.surplus().stream()
                .filter(ref -> !awaited
                        || actual.server(ref).filter(ServerState::serving).isEmpty())
                .toList();
        return new Pool(servers, surplus, false, pool.handWritten(), pool.unlisted(), pool.actions());
    }
}
