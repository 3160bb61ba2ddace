package org.bolabaden.outrider.plan;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.Weight;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerPlan.Caveat;
import org.bolabaden.outrider.plan.ServerPlan.Role;

/**
 * Gives all requests of a service whose labels say {@code one-at-a-time} to the first backend that can serve. Every
 * node has the backends in the same order, and does not prefer its own. Pure.
 *
 * <p>A backend loses its turn only when it is down, absent or drained. One that is not checked yet, or is held for
 * flapping, keeps it: these states differ from node to node, and would send visitors to two copies.
 */
final class OneAtATime {
    private OneAtATime() {}

    /**
     * Changes the servers' plans so that the first one that can serve gets all requests, if the service's labels say
     * {@code one-at-a-time}.
     */
    static List<ServerPlan> of(Service service, List<ServerPlan> servers) {
        if (!service.copies().takesTurns() || servers.size() < 2) {
            return servers;
        }
        Optional<ServerPlan> turn = servers.stream()
                .filter(OneAtATime::canServe)
                .findFirst()
                .or(() -> servers.stream()
                        .filter(server -> server.admin() == Admin.READY)
                        .findFirst());
        return turn.map(first -> servers.stream()
                        .map(server -> server.equals(first) ? serving(server) : waiting(server, first))
                        .toList())
                .orElse(servers);
    }

    private static boolean canServe(ServerPlan server) {
        return switch (server.admin()) {
            case READY -> !server.caveats().contains(Caveat.AS_IF_UP);
            case MAINT ->
                server.caveats().contains(Caveat.UNCHECKED) || server.caveats().contains(Caveat.HELD);
            case DRAIN -> false;
        };
    }

    private static ServerPlan serving(ServerPlan server) {
        return new ServerPlan(
                server.backend(),
                Admin.READY,
                server.backend().weight(),
                Role.ACTIVE,
                server.address(),
                "serves all visitors: one copy at a time, and it is the first that can",
                server.admin() == Admin.READY ? server.caveats() : Set.of());
    }

    private static ServerPlan waiting(ServerPlan server, ServerPlan first) {
        Set<Caveat> caveats = EnumSet.of(Caveat.PASSED_OVER);
        caveats.addAll(server.caveats());
        boolean ready = server.admin() == Admin.READY;
        return new ServerPlan(
                server.backend(),
                server.admin(),
                Weight.ZERO,
                ready ? Role.FALLBACK : server.role(),
                server.address(),
                ready && canServe(server)
                        ? "healthy, stands by while the copy on "
                                + first.backend().node() + " serves"
                        : server.reason(),
                caveats);
    }
}
