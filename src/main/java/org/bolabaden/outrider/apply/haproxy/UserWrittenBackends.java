package org.bolabaden.outrider.apply.haproxy;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.config.registry.Weight;
import org.bolabaden.outrider.plan.ServerPlan;
import org.bolabaden.outrider.plan.ServerPlan.Role;

/**
 * Decides the weights in a HAProxy backend that the user wrote by hand. Pure.
 *
 * <p>Our templates and the servers that we add use names of the form {@code host:port}, make no server on this node a
 * {@code backup}, and have HAProxy check no more than we do. A backend with any other server was written by hand.
 * So was a backend of the {@link UserFiles}, whatever its servers are called.
 *
 * <p>In such a backend the file's weights apply, unless the registry gives its backends different weights. Servers on
 * other nodes always keep a weight: a server that HAProxy finds to be the new primary must get sessions at once, and
 * all servers must when Outrider is gone. The server on this node is preferred only if the file has no order of its
 * own.
 *
 * @param servers the plan's servers that exist in HAProxy
 * @param algorithm the backend's balancing algorithm; empty if unknown
 */
record UserWrittenBackends(List<Found> servers, String algorithm) {
    // The algorithms that spread sessions by weight alone. The others keep a client on one server, or have an order.
    private static final Set<String> SPREADING = Set.of("roundrobin", "leastconn", "random");
    private static final Weight LEAST = new Weight(1);

    /** One server's plan, its state in HAProxy, and whether it is a {@code backup}. */
    record Found(ServerPlan plan, ServerState state, boolean backup) {}

    /**
     * Returns true if the HAProxy backend with these servers was written by hand.
     *
     * @param asksMore whether HAProxy's health check of the servers is stricter than the one that Outrider renders
     */
    static boolean is(Collection<Found> servers, boolean asksMore) {
        return asksMore
                || servers.stream()
                        .anyMatch(server ->
                                !ServerMapping.isOurs(server.state().ref().server())
                                        || (server.backup() && isLocal(server)));
    }

    private static boolean isLocal(Found server) {
        return server.plan().backend().local();
    }

    /** Returns the weight that a server of this hand-written backend should have. */
    Weight weight(Found server) {
        ServerPlan plan = server.plan();
        if (plan.weight().value() == 0) {
            return Weight.ZERO;
        }
        boolean localFirst = mayPrefer();
        if (localFirst && plan.role() == Role.FALLBACK) {
            return LEAST;
        }
        int registered = plan.backend().weight().value();
        int full = localFirst || registryTells() ? registered : server.state().initialWeight();
        return full == 0
                ? Weight.ZERO
                : new Weight(Math.max(1, full * plan.weight().value() / registered));
    }

    /** Returns true if a server on this node can be preferred without changing what the user's file is meant to do. */
    private boolean mayPrefer() {
        return SPREADING.contains(algorithm)
                && servers.stream()
                        .anyMatch(server -> isLocal(server) && server.state().serving())
                && servers.stream().noneMatch(Found::backup)
                && same(server ->
                        server.state().initialWeight() == first().state().initialWeight())
                && first().state().initialWeight() > 0;
    }

    private boolean registryTells() {
        return !same(server ->
                server.plan().backend().weight().equals(first().plan().backend().weight()));
    }

    private boolean same(Predicate<Found> asTheFirst) {
        return servers.stream().allMatch(asTheFirst);
    }

    private Found first() {
        return servers.getFirst();
    }
}
