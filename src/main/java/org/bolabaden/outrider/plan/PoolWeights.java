package org.bolabaden.outrider.plan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Percent;
import org.bolabaden.outrider.health.verdicts.Latency;
import org.bolabaden.outrider.plan.PlanCarryOver.Applied;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerPlan.Role;

/**
 * Works out each server's weight in a pool: its configured weight, lowered during slow start and for slow answers.
 * Serving and standby servers are separate pools, since they never serve together. A server that is alone in its pool
 * keeps its full weight, since a share would mean nothing. Pure.
 */
final class PoolWeights {
    private final PlanInput input;
    private final Map<BackendId, Instant> undrained;
    private final Optional<SlowStart> slowStart;
    private final Optional<LatencyShares> latencyShares;
    private final Map<BackendId, Applied> latency = new HashMap<>();
    private final List<ServerPlan> servers;
    private final Stream.Builder<Instant> again = Stream.builder();

    /**
     * Computes the weights of the servers.
     *
     * @param undrained when each formerly drained backend got sessions again
     * @param full the servers, each with its full weight
     */
    PoolWeights(PlanInput input, Map<BackendId, Instant> undrained, List<ServerPlan> full) {
        this.input = input;
        this.undrained = undrained;
        slowStart = input.rules().slowStart().map(SlowStart::new);
        latencyShares = input.rules().latencyWeights().map(rule -> new LatencyShares(rule.floor()));
        List<ServerPlan> weighed = new ArrayList<>(full);
        for (Role role : Role.values()) {
            List<ServerPlan> pool =
                    full.stream().filter(server -> isOf(role, server)).toList();
            if (pool.size() > 1) {
                applyLatency(pool);
                weighed.replaceAll(server -> isOf(role, server) ? weighed(server) : server);
            }
        }
        servers = List.copyOf(weighed);
    }

    private static boolean isOf(Role role, ServerPlan server) {
        return server.role() == role
                && server.admin() == Admin.READY
                && server.weight().value() > 0;
    }

    /** Returns the servers with their final weights. */
    List<ServerPlan> servers() {
        return servers;
    }

    /** Returns the share that each backend got for its latency, to be carried over to the next plan. */
    Map<BackendId, Applied> latency() {
        return latency;
    }

    /** When a weight could change without anything else changing; empty: never. */
    Optional<Instant> again() {
        return again.build().min(Comparator.naturalOrder());
    }

    private ServerPlan weighed(ServerPlan server) {
        Applied applied = latency.get(server.backend().id());
        ServerPlan shared = applied == null || applied.share().equals(Percent.FULL)
                ? server
                : server.sharing(applied.share(), applied.share() + " of its weight: " + applied.evidence())
                        .with(ServerPlan.Caveat.SLOW);
        return ramped(shared);
    }

    private ServerPlan ramped(ServerPlan server) {
        Optional<Instant> recovered = back(server.backend());
        if (slowStart.isEmpty() || recovered.isEmpty()) {
            return server;
        }
        Instant now = input.now();
        slowStart.get().nextStep(recovered.get(), now).ifPresent(again::add);
        Percent share = slowStart.get().share(recovered.get(), now);
        return share.equals(Percent.FULL) ? server : server.sharing(share, "slow start: " + share + " of its weight");
    }

    /** Returns when the backend got sessions again after being down or drained; empty if it never was either. */
    private Optional<Instant> back(Backend backend) {
        return Stream.concat(
                        input.held(backend).flatMap(BackendSnapshot::recovered).stream(),
                        Optional.ofNullable(undrained.get(backend.id())).stream())
                .max(Comparator.naturalOrder());
    }

    private void applyLatency(List<ServerPlan> pool) {
        if (latencyShares.isEmpty()) {
            return;
        }
        again.add(input.now().plus(LatencyShares.PACE));
        Map<Backend, Latency> settled = new HashMap<>();
        pool.forEach(server -> input.held(server.backend())
                .map(BackendSnapshot::latency)
                .filter(Latency::settled)
                .ifPresent(known -> settled.put(server.backend(), known)));
        if (settled.size() < 2) {
            return;
        }
        double median = median(
                settled.values().stream().mapToDouble(Latency::nanos).sorted().toArray());
        settled.forEach((backend, known) -> latencyShares
                .get()
                .next(
                        known,
                        median,
                        Optional.ofNullable(input.before().latency().get(backend.id())),
                        input.now())
                .ifPresent(applied -> latency.put(backend.id(), applied)));
    }

    private static double median(double[] sorted) {
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
