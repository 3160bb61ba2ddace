package org.bolabaden.outrider.apply.haproxy.desired;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.config.registry.values.Percent;
import org.bolabaden.outrider.config.registry.values.Weight;
import org.bolabaden.outrider.health.weights.WeightShare;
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
 * <p>Most files give every server the weight 1, which cannot be lowered. So while one server has only a share, all weights are raised by
 * one factor, unless that would take the visitors from a server whose weight is not ours to set.
 */
public final class UserWrittenBackends {
    // The algorithms that spread sessions by weight alone. The others keep a client on one server, or have an order.
    private static final Set<String> SPREADING = Set.of("roundrobin", "leastconn", "random");
    private static final Weight LEAST = new Weight(1);

    private final List<Found> servers;
    private final boolean spreads;
    private final boolean localFirst;
    private final boolean registryTells;
    private final int scale;

    /**
     * One server's plan, its state in HAProxy, and whether it is a {@code backup}.
     *
     * @param foreign true if an operator or an agent has set its weight
     */
    record Found(ServerPlan plan, ServerState state, boolean backup, boolean foreign) {}

    /**
     * Takes the facts of one backend.
     *
     * @param servers the plan's servers that exist in HAProxy
     * @param algorithm the backend's balancing algorithm; empty if unknown
     * @param unlisted true if a server that the plan lacks gets visitors there too
     */
    UserWrittenBackends(List<Found> servers, String algorithm, boolean unlisted) {
        this.servers = servers;
        this.spreads = spreads(algorithm);
        this.localFirst = mayPrefer();
        this.registryTells = registryTells();
        boolean raised = spreads
                && !unlisted
                && servers.stream().anyMatch(server -> server.plan().share().isPresent())
                && servers.stream()
                        .noneMatch(server -> server.foreign() && server.state().serving());
        this.scale = raised
                ? Weight.scaleFor(servers.stream().mapToInt(this::full).max().orElseThrow())
                : 1;
    }

    public static boolean spreads(String algorithm) {
        return SPREADING.contains(algorithm);
    }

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
        if (plan.backend().followed().isPresent() && plan.backend().weight().value() == 0) {
            return new Weight(server.state().initialWeight());
        }
        if (plan.weight().value() == 0) {
            return Weight.ZERO;
        }

        if (localFirst && plan.role() == Role.FALLBACK) {
            return LEAST;
        }
        if (!spreads || server.foreign()) {
            return new Weight(full(server));
        }
        return plan.share().map(WeightShare::percent).orElse(Percent.FULL).of(new Weight(scale * full(server)));
    }

    private int full(Found server) {
        return localFirst || registryTells
                ? server.plan().backend().weight().value()
                : server.state().initialWeight();
    }

    /** Returns true if a server on this node can be preferred without changing what the user's file is meant to do. */
    private boolean mayPrefer() {
        return spreads
                && servers.stream().anyMatch(server -> !isLocal(server))
                && servers.stream().noneMatch(server -> server.plan().caveats().contains(ServerPlan.Caveat.SHARED))
                && servers.stream()
                        .anyMatch(server -> isLocal(server) && server.state().serving())
                && servers.stream().noneMatch(Found::backup)
                && servers.stream().noneMatch(UserWrittenBackends::hasOperatorsWeight)
                && same(server ->
                        server.state().initialWeight() == first().state().initialWeight())
                && first().state().initialWeight() > 0;
    }

    /** An earlier release kept no record of the two weights that the preference sets. */
    private static boolean hasOperatorsWeight(Found server) {
        int weight = server.state().weight();
        return server.foreign()
                && weight > LEAST.value()
                && weight != server.plan().backend().weight().value();
    }

    private boolean registryTells() {
        return first().plan().backend().followed().isEmpty()
                && !same(server -> server.plan()
                        .backend()
                        .weight()
                        .equals(first().plan().backend().weight()));
    }

    private boolean same(Predicate<Found> asTheFirst) {
        return servers.stream().allMatch(asTheFirst);
    }

    private Found first() {
        return servers.getFirst();
    }
}
