package org.bolabaden.outrider.core.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * Gives all clients of a service that is no pool to the copy that has the fleet's turn.
 * Without a label, the replicas on that copy's node share them. If this
 * node's checks find that copy down, no other gets them. Pure.
 *
 * <p>Without such a turn, as before the nodes have agreed on a holder, the first backend that can serve gets them. One that
 * is not checked yet, or is held for flapping, can: these states differ from node to node, and would send clients to
 * two copies.
 */
final class OneAtATimeRule {
    private OneAtATimeRule() {}

    /** Changes the servers' plans so that at most one gets clients, if the service's labels say so. */
    static List<ServerPlan> of(PoolAvailability pool, List<ServerPlan> servers) {
        Service service = pool.service();
        if (!service.copyPolicy().takesTurns()) {
            return servers;
        }
        Predicate<ServerPlan> able =
                server -> canServe(server) || (service.turn().isPresent() && isDrainedWithoutForce(pool, server));
        Optional<ServerPlan> chosen = servers.stream()
                .filter(server -> service.turn()
                        .map(turn -> turn.isAt(server.backend().node()))
                        .orElse(true))
                .min(Comparator.comparing((ServerPlan server) -> !able.test(server))
                        .thenComparing(server -> !able.test(server) && server.admin() != Admin.READY));
        if (servers.size() == 1
                && chosen.filter(only -> !service.hasSingleActiveBackend() || only.admin() == Admin.READY)
                        .isPresent()) {
            return servers;
        }
        Optional<ServerPlan> serving = chosen.filter(server -> able.test(server) || server.admin() == Admin.READY);
        String why = serving.map(server ->
                        "stands by while the copy on " + server.backend().node() + " serves")
                .orElseGet(() -> whyNone(service));
        return servers.stream()
                .map(server -> isReplica(service, server, serving)
                        ? server
                        : chosen.equals(Optional.of(server))
                                ? serving.map(OneAtATimeRule::serving).orElse(server)
                                : waiting(service, server, why))
                .toList();
    }

    private static boolean isReplica(Service service, ServerPlan server, Optional<ServerPlan> serving) {
        return service.copyPolicy() == CopyPolicy.ONE_PROJECT
                && server.admin() == Admin.READY
                && serving.filter(one ->
                                one.backend().node().equals(server.backend().node()))
                        .isPresent();
    }

    /** Such a copy serves until its node has passed the turn on, so that a drain refuses no client. */
    private static boolean isDrainedWithoutForce(PoolAvailability pool, ServerPlan server) {
        return server.admin() == Admin.DRAIN && !pool.drains().isForced(server.backend());
    }

    private static String whyNone(Service service) {
        return "gets no clients"
                + service.turn()
                        .map(turn -> ": "
                                + turn.node()
                                        .map(node -> "the copy on " + node + " is active")
                                        .orElse(turn.reason()))
                        .orElse("");
    }

    private static boolean canServe(ServerPlan server) {
        return switch (server.admin()) {
            case READY -> !server.is(Order.SERVE_AS_IF_UP);
            case MAINT -> server.is(Order.AWAIT_CHECK) || server.is(Order.RESERVE);
            case DRAIN -> false;
        };
    }

    private static ServerPlan serving(ServerPlan server) {
        return server.overruled(
                ServerStateRule.TURN,
                Admin.READY,
                "serves all clients: only one copy may be active, and this is the first available",
                server.admin() == Admin.READY ? server.options() : ServerStateChangeOptions.PLAIN);
    }

    /** Only maintenance ends a server's sessions. Requests by HTTP end by themselves. */
    private static ServerPlan waiting(Service service, ServerPlan server, String why) {

        boolean ready = server.admin() == Admin.READY;
        return new ServerPlan(
                server.backend(),
                service.hasSingleActiveBackend() ? Admin.MAINT : server.admin(),
                Weight.ZERO,
                ready ? Role.FALLBACK : server.role(),
                server.address(),
                ready ? ServerStateRule.TURN : server.rule(),
                ready && canServe(server) ? "healthy, " + why : server.reason(),
                new ServerStateChangeOptions(
                        server.options().order(), false, true, server.options().leftToHaproxy()),
                Optional.empty());
    }
}
