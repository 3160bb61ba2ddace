package org.bolabaden.outrider.core.haproxy.desired;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;

/**
 * Decides the weights in a HAProxy backend that the user wrote by hand. Pure.
 *
 * <p>Our templates and the servers that we add use names of the form {@code host:port}, make no server on this node a
 * {@code backup}, and have HAProxy check no more than we do. A backend with any other server was written by hand.
 * So was a backend of the {@link UserHaproxyConfig}, whatever its servers are called.
 *
 * <p>In such a backend the file's weights apply, unless the registry gives its backends different weights. Servers on
 * other nodes always keep a weight: a server that HAProxy finds to be the new primary must get sessions at once, and
 * all servers must when Outrider is gone. The server on this node is preferred only if the file has no order of its
 * own.
 *
 * <p>The weights of a pool are ours as a whole, or not at all. While one server has only a share, all get the
 * {@link RecognizableWeightScaler}, also those that are down or unlisted, since HAProxy may use them at any time. No
 * share applies beside a weight of an operator's or an agent's, unless that is 0, which means the same on every scale.
 * The {@code backup} servers are a pool of their own.
 */
final class HandWrittenBackendWeightPolicy {
    private static final Weight MIN = new Weight(1);

    private final List<Found> servers;
    private final boolean spreads;
    private final boolean localFirst;
    private final boolean registryHasWeights;
    private final Map<ServerRef, Weight> weights = new HashMap<>();

    /**
     * One server's plan, its state in HAProxy, and whether it is a {@code backup}.
     *
     * @param foreign true if an operator or an agent has set its weight
     */
    record Found(ServerPlan plan, ServerState state, boolean backup, boolean foreign) {}

    /**
     * Takes the inputs of one backend.
     *
     * @param servers the plan's servers that exist in HAProxy
     * @param shared true if the plan prefers no local server
     * @param allowed whether Outrider may set other weights than the file's
     * @param spreads whether the algorithm spreads clients by weight alone
     * @param pools all of the backend's servers: the active ones, and the backups
     * @param foreign the servers whose weights an operator or an agent has set
     */
    HandWrittenBackendWeightPolicy(
            List<Found> servers,
            boolean shared,
            boolean allowed,
            boolean spreads,
            Collection<List<ServerState>> pools,
            Set<ServerRef> foreign) {
        this.servers = servers;
        this.spreads = allowed && spreads;
        this.localFirst = !shared && mayPrefer();
        this.registryHasWeights = allowed && registryHasWeights();
        Map<ServerRef, Percent> shares = new HashMap<>();
        pools.forEach(pool -> pool.forEach(server -> weights.put(server.ref(), new Weight(server.initialWeight()))));
        for (Found server : servers) {
            weights.put(server.state().ref(), full(server));
            server.plan()
                    .share()
                    .filter(_ -> this.spreads && !isFallback(server))
                    .ifPresent(share -> shares.put(server.state().ref(), share.percent()));
        }
        pools.forEach(pool -> scale(pool, shares, foreign));
    }

    private void scale(List<ServerState> pool, Map<ServerRef, Percent> shares, Set<ServerRef> foreign) {
        Map<ServerState, Double> desired = new HashMap<>();
        for (ServerState server : pool) {
            int full = weight(server.ref()).value();
            if (foreign.contains(server.ref()) && fixesTheScale(server)) {
                return;
            }
            if (full > 0 && !foreign.contains(server.ref())) {
                desired.put(
                        server,
                        full
                                * Math.max(
                                        1,
                                        shares.getOrDefault(server.ref(), Percent.FULL)
                                                .points())
                                / 100.0);
            }
        }
        if (desired.keySet().stream().anyMatch(server -> shares.containsKey(server.ref()))) {
            weights.putAll(RecognizableWeightScaler.of(desired));
        }
    }

    /** Returns true if this server's weight, which is not ours, would get another meaning if the others were scaled. */
    private static boolean fixesTheScale(ServerState foreign) {
        return foreign.weight() > 0 || foreign.agentConfigured();
    }

    /**
     * Returns true if the HAProxy backend with these servers was written by hand.
     *
     * @param asksMore whether HAProxy's health check of the servers is stricter than the one that Outrider renders
     */
    static boolean is(Collection<Found> servers, boolean asksMore) {
        return asksMore
                || servers.stream()
                        .anyMatch(server -> !ServiceToHaproxyMapping.isOurs(
                                        server.state().ref().server())
                                || (server.backup() && isLocal(server)));
    }

    private static boolean isLocal(Found server) {
        return server.plan().backend().local();
    }

    /** Returns the weight that a server of this backend should have, whether or not it is in service. */
    Weight weight(ServerRef server) {
        return Objects.requireNonNull(weights.get(server));
    }

    private Weight full(Found server) {
        ServerPlan plan = server.plan();
        Weight written = new Weight(server.state().initialWeight());
        Weight listed = plan.backend().weight();
        if (plan.admin() == ServerPlan.Admin.READY && plan.weight().value() == 0) {
            return plan.backend().followed().isPresent() && listed.value() == 0 ? written : Weight.ZERO;
        }
        if (isFallback(server)) {
            return MIN;
        }
        return localFirst || registryHasWeights ? listed : written;
    }

    private boolean isFallback(Found server) {
        return localFirst
                && (server.plan().admin() == ServerPlan.Admin.READY
                        ? server.plan().role() == Role.FALLBACK
                        : !isLocal(server));
    }

    /** Returns true if a server on this node can be preferred without changing what the user's file is meant to do. */
    private boolean mayPrefer() {
        return spreads
                && servers.stream().anyMatch(server -> !isLocal(server))
                && servers.stream()
                        .anyMatch(server -> isLocal(server) && server.state().serving())
                && servers.stream().noneMatch(Found::backup)
                && servers.stream().noneMatch(HandWrittenBackendWeightPolicy::hasOperatorsWeight)
                && same(server ->
                        server.state().initialWeight() == first().state().initialWeight())
                && first().state().initialWeight() > 0;
    }

    /** An earlier release kept no record of the two weights that the preference sets. */
    private static boolean hasOperatorsWeight(Found server) {
        int weight = server.state().weight();
        return server.foreign()
                && weight > MIN.value()
                && weight != server.plan().backend().weight().value();
    }

    private boolean registryHasWeights() {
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
