package org.bolabaden.outrider.core.plan;

import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.Weight;

/**
 * The planned weight of a node's server in a pool of the PROXY hop. Pure.
 *
 * <p>A server that shall get no requests is drained, never put into maintenance. Its node passes on what it cannot
 * serve, and a container that is stopping finishes its requests, as on one host. HAProxy's own check ends the sessions
 * of a node that has gone silent.
 *
 * @param weight its share; zero: it is drained
 * @param options that of the owner's plan; plain for a node that is no owner
 */
public record HopWeight(Weight weight, ServerStateChangeOptions options) {
    private static final HopWeight NO_OWNER = new HopWeight(Weight.ZERO, ServerStateChangeOptions.PLAIN);

    /** Returns a node's weight in the HAProxy pool that forwards a route's HTTP or HTTPS requests to its owners. */
    public static HopWeight of(NodeName node, ServicePlan plan, HopRouterSettings router) {
        return of(plan, backend -> backend.node().equals(node) && router.edges().containsKey(node));
    }

    /** Returns this node's weight in a {@link SpilloverPool}. */
    static HopWeight ofOwnCopy(ServicePlan plan) {
        return of(plan, Backend::local);
    }

    private static HopWeight of(ServicePlan plan, Predicate<Backend> owner) {
        return plan.servers().stream()
                .filter(server -> owner.test(server.backend()))
                .findFirst()
                .map(server -> new HopWeight(
                        server.admin() == ServerPlan.Admin.READY ? server.weight() : Weight.ZERO, server.options()))
                .orElse(NO_OWNER);
    }
}
