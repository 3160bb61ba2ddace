package org.bolabaden.outrider.simulation.pool;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToIntFunction;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * Weighted round robin with counters. It has no health check, but redispatches a refused connection at no cost, also to
 * a fallback.
 */
final class PoolProxy {
    static final double TIMEOUT = 5;

    private final PoolClock clock;
    private final Map<BackendId, PoolServer> servers;
    private final Map<BackendId, Integer> credit = new HashMap<>();
    final Map<BackendId, ResponseCounts> counts = new HashMap<>();
    List<ServerPlan> plan = List.of();
    ToIntFunction<ServerPlan> weight = server -> server.weight().value();
    int requests;
    int failed;
    int refused;
    // The share of the requests that get 404 at any server.
    double missingShare;
    private double seconds;

    PoolProxy(PoolClock clock, Map<BackendId, PoolServer> servers) {
        this.clock = clock;
        this.servers = servers;
    }

    /** Returns the clients' mean latency, in which a failed request counts as a timeout. */
    double cost() {
        return (seconds + failed * TIMEOUT) / requests;
    }

    /** Takes the same random numbers whatever the plan is, so that two runs have the same clients. */
    void request(Random clients) {
        requests++;
        double cost = PoolServer.USUAL_COST * clients.nextExponential();
        double luck = clients.nextDouble();
        choose(Role.ACTIVE).or(() -> choose(Role.FALLBACK)).ifPresentOrElse(id -> send(id, cost, luck), () -> failed++);
    }

    private Optional<BackendId> choose(Role role) {
        BackendId best = null;
        int total = 0;
        for (ServerPlan server : plan) {
            BackendId id = server.backend().id();
            int share = weight.applyAsInt(server);
            if (server.role() == role && share > 0 && !servers.get(id).refuses) {
                total += share;
                int own = credit.merge(id, share, Integer::sum);
                best = best == null || own > credit.get(best) ? id : best;
            }
        }
        if (best != null) {
            credit.merge(best, -total, Integer::sum);
        }
        return Optional.ofNullable(best);
    }

    private void send(BackendId id, double cost, double luck) {
        PoolServer server = servers.get(id);
        if (!server.admits(clock.now())) {
            failed++;
            refused++;
            int error = server.refusalStatus >= 500 ? 1 : 0;
            counts.merge(
                    id,
                    new ResponseCounts(1 - error, error, 0, 0, new ResponseTimes(1, 1 - error, 0, 0)),
                    ResponseCounts::plus);
            return;
        }
        double took = Math.min(TIMEOUT, server.respond(clock.now(), cost, TIMEOUT));
        int bad = took == TIMEOUT || luck < server.errorShare ? 1 : 0;
        failed += bad;
        seconds += (1 - bad) * took;
        ResponseTimes times = took == TIMEOUT
                ? ResponseTimes.NONE
                : new ResponseTimes(1, bad == 0 && 1 - luck < missingShare ? 1 : 0, took, 0);
        counts.merge(id, new ResponseCounts(0, 0, 0, 1), ResponseCounts::plus);
        clock.in(took, () -> counts.merge(id, new ResponseCounts(1 - bad, bad, 0, -1, times), ResponseCounts::plus));
    }
}
