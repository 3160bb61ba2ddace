package org.bolabaden.outrider.plan;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.Percent;
import org.bolabaden.outrider.config.registry.values.Weight;
import org.bolabaden.outrider.health.weights.PoolShares;
import org.bolabaden.outrider.health.weights.WeightShare;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerPlan.Role;
import org.jspecify.annotations.Nullable;

/**
 * Turns a pool's shares into weights. A server has one share: the controller's, or that of its slow start if that is smaller. Slow start
 * is left out for a server that serves alone, and in a pool that needs every server. Pure.
 */
final class PoolWeights {
    private final PlanInput input;
    private final PoolShares shares;
    private final Map<BackendId, Instant> undrained;
    private final List<ServerPlan> servers;
    private final Stream.Builder<Instant> again = Stream.builder();

    /**
     * Computes the weights of the servers.
     *
     * @param undrained when each formerly drained backend got sessions again
     * @param full the servers, each with its full weight
     */
    PoolWeights(PlanInput input, PoolShares shares, Map<BackendId, Instant> undrained, List<ServerPlan> full) {
        this.input = input;
        this.shares = shares;
        this.undrained = undrained;
        List<ServerPlan> ready = full.stream().filter(PoolWeights::hasWeight).toList();
        Map<BackendId, WeightShare> lowered = ready.size() > 1 ? lowered(ready) : Map.of();
        int scale = lowered.isEmpty()
                ? 1
                : Weight.scaleFor(ready.stream()
                        .mapToInt(server -> server.weight().value())
                        .max()
                        .orElseThrow());
        servers = full.stream()
                .map(server -> hasWeight(server)
                        ? weighed(server, scale, lowered.get(server.backend().id()))
                        : server)
                .toList();
    }

    private static boolean hasWeight(ServerPlan server) {
        return server.admin() == Admin.READY && server.weight().value() > 0;
    }

    /** Returns the servers with their final weights. */
    List<ServerPlan> servers() {
        return servers;
    }

    /** When a weight could change without anything else changing; empty: never. */
    Optional<Instant> again() {
        return again.build().min(Comparator.naturalOrder());
    }

    private Map<BackendId, WeightShare> lowered(List<ServerPlan> ready) {
        long active =
                ready.stream().filter(server -> server.role() == Role.ACTIVE).count();
        Map<BackendId, WeightShare> lowered = new HashMap<>();
        for (ServerPlan server : ready) {
            BackendId id = server.backend().id();
            boolean needed = (server.role() == Role.ACTIVE ? active : ready.size() - active) == 1
                    || shares.overloaded().isPresent()
                    || server.caveats().contains(ServerPlan.Caveat.NEEDED);
            Stream.concat(
                            Stream.ofNullable(shares.lowered().get(id)),
                            needed ? Stream.empty() : ramp(server.backend()).stream())
                    .min(Comparator.comparing(WeightShare::percent))
                    .ifPresent(share -> lowered.put(id, share));
        }
        return lowered;
    }

    private ServerPlan weighed(ServerPlan server, int scale, @Nullable WeightShare share) {
        ServerPlan scaled = scale == 1
                ? server
                : server.weighing(new Weight(scale * server.weight().value()));
        ServerPlan shared = share == null ? scaled : scaled.sharing(share);
        return shares.overloaded()
                .map(why -> shared.because("the pool is overloaded: " + why))
                .orElse(shared);
    }

    private Optional<WeightShare> ramp(Backend backend) {
        return input.rules()
                .slowStart()
                .map(SlowStart::new)
                .flatMap(ramp -> back(backend).map(since -> {
                    ramp.nextStep(since, input.now()).ifPresent(again::add);
                    return ramp.share(since, input.now());
                }))
                .filter(share -> !share.equals(Percent.FULL))
                .map(share -> new WeightShare(share, "slow start: " + share + " of its weight"));
    }

    /** Returns when the backend got sessions again after being down or drained; empty if it never was either. */
    private Optional<Instant> back(Backend backend) {
        return Stream.concat(
                        input.held(backend).flatMap(BackendSnapshot::recovered).stream(),
                        Optional.ofNullable(undrained.get(backend.id())).stream())
                .max(Comparator.naturalOrder());
    }
}
