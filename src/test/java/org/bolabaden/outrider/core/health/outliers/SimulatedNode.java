package org.bolabaden.outrider.core.health.outliers;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.core.health.weights.PoolWeightAdjustments;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.core.health.weights.WeightController;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * One node of {@link SimulatedCopies}: its copy with a queue, its proxies' counters, and the pool that reads them. All
 * times are seconds.
 */
final class SimulatedNode {
    private static final String SHOP = "shop.example.org";
    private static final WeightController.Rules RULES =
            new WeightController.Rules(Optional.of(LoadBalancingSettings.LatencyWeights.DEFAULT.floor()), true, false);
    // In ticks: how long Traefik takes to get a new file, and how often its counters are read.
    private static final int TRAEFIKS_PACE = 20;

    private final PoolWeightTracker pool = new PoolWeightTracker(Instant.EPOCH);
    private final int number;
    private final boolean byProxy;
    private final HealthyUndrainedBackends healthy;
    private final PriorityQueue<Double> freeAt;
    private final Map<Set<BackendId>, RequestOutcomes> inTraefik = new HashMap<>();
    private final int[] open;
    private PoolWeightAdjustments inFile = PoolWeightAdjustments.NONE;
    private Optional<ComparedLatency> race = Optional.empty();
    private double raceEnds;
    private int turn;
    int rewrites;
    int races;

    SimulatedNode(int number, int nodes, int workers, boolean byProxy, boolean asked) {
        this.number = number;
        this.byProxy = byProxy;
        DiscoveredServices shop = DiscoveredServices.of(SHOP)
                .by(byProxy ? HopRouterSettings.HopKind.PROXY : HopRouterSettings.HopKind.HEADERS)
                .auth(asked ? AuthMiddlewarePresence.NONE : AuthMiddlewarePresence.LOGIN);
        for (int node = 0; node < nodes; node++) {
            String edge = "https://10.8.0." + (node + 1);
            shop = node == number ? shop.here("node" + node, edge) : shop.at("node" + node, edge);
        }
        Service service = shop.build();
        healthy = new HealthyUndrainedBackends(service, service.backends(), Set.of());
        freeAt = new PriorityQueue<>(Collections.nCopies(workers, 0.0));
        open = new int[nodes];
    }

    /** Gives the copy a request, and returns when it is answered. */
    double serve(double at, double cost) {
        double end = Math.max(at, freeAt.remove()) + cost;
        freeAt.add(end);
        return end;
    }

    boolean fillsUp() {
        return pool.fillsUp();
    }

    boolean shares() {
        return inFile.localShares().isPresent();
    }

    /** Returns the node that gets the next client. */
    int choose() {
        if (!shares()) {
            return number;
        }
        int best = number;
        boolean spills = !byProxy || open[number] >= 2;
        for (int step = 0; spills && step < open.length; step++) {
            int node = (turn + step) % open.length;
            best = load(node) < load(best) || (step == 0 && load(node) == load(best)) ? node : best;
        }
        turn++;
        open[best]++;
        return best;
    }

    private double load(int node) {
        ReducedWeight share = byProxy ? pool.shares().lowered().get(id(node)) : null;
        int weight = share == null ? 100 : share.percent().points();
        return weight <= 5 ? Double.MAX_VALUE : open[node] == 0 ? 0 : (open[node] + 1.0) / weight;
    }

    private BackendId id(int node) {
        return healthy.up().get(node).id();
    }

    void countAtTheLabel(RequestOutcomes outcomes) {
        inTraefik.merge(Set.of(id(number)), outcomes, RequestOutcomes::plus);
    }

    void countAtTheHop(int node, RequestOutcomes outcomes) {
        open[node]--;
        if (byProxy) {
            pool.countInHaproxy(id(node), outcomes);
        } else {
            inTraefik.merge(healthy.ids(), outcomes, RequestOutcomes::plus);
        }
    }

    /** Lets a tenth of a second pass. {@code frontPage} asks a node's copy, and returns the time that it takes. */
    void tick(int tick, boolean copiesFillUp, ToDoubleFunction<Integer> frontPage) {
        Instant now = Instant.EPOCH.plusMillis(100L * tick);
        if (tick % TRAEFIKS_PACE == 0) {
            inTraefik.forEach((copies, outcomes) -> pool.countInTraefik(copies, outcomes, now));
            inTraefik.clear();
        }
        if (tick % TRAEFIKS_PACE == TRAEFIKS_PACE - 1) {
            rewrites += shares() == pool.shares().localShares().isPresent() ? 0 : 1;
            inFile = pool.shares();
        }
        if (tick % 10 == 0 || (tick % 5 == 0 && pool.isLively(now))) {
            step(tick / 10.0, now, copiesFillUp, frontPage);
        }
    }

    private void step(double time, Instant now, boolean copiesFillUp, ToDoubleFunction<Integer> frontPage) {
        if (race.isPresent() && time >= raceEnds) {
            pool.take(race.get(), now);
            race = Optional.empty();
        }
        Map<BackendId, ResponseCounts> waiting = new HashMap<>();
        for (int node = 0; byProxy && node < open.length; node++) {
            waiting.put(id(node), new ResponseCounts(0, 0, 0, open[node]));
        }
        pool.step(
                new PoolWeightTracker.Input(
                        healthy,
                        Map.of(),
                        Set.of(),
                        waiting,
                        RULES,
                        true,
                        true,
                        copiesFillUp,
                        PoolBalancingConfig.BY_REGISTRY),
                now);
        if (pool.wantsRace() && race.isEmpty()) {
            double copy = IntStream.range(0, open.length)
                    .filter(node -> node != number)
                    .mapToDouble(frontPage::applyAsDouble)
                    .min()
                    .orElseThrow();
            double own = Math.min(frontPage.applyAsDouble(number), Math.min(8, ComparedLatency.limit(copy)));
            race = Optional.of(new ComparedLatency(own, copy > 8 ? Double.POSITIVE_INFINITY : copy));
            raceEnds = time + Math.min(8, Math.max(own, copy));
            races++;
        }
    }
}
