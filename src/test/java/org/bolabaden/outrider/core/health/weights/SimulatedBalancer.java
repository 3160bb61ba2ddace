package org.bolabaden.outrider.core.health.weights;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.traffic.ResponseTimeMovingAverage;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/** A HAProxy as far as weights go, with its rounded sliding means, and the controller that reads them. */
final class SimulatedBalancer {
    static final WeightController.Rules DEFAULTS =
            new WeightController.Rules(Optional.of(LoadBalancingSettings.LatencyWeights.DEFAULT.floor()), true, true);

    private final WeightController controller = new WeightController();
    private final List<Server> servers;
    private final boolean leastconn;
    private final boolean firstIsLocal;
    private PoolWeightAdjustments decided = PoolWeightAdjustments.NONE;

    private static final class Server {
        BackendId id;
        int weight = 100;
        int credit;
        int open;
        long responses;
        long failed;
        long rejected;
        long sum;
        ResponseTimeMovingAverage read = ResponseTimeMovingAverage.NONE;

        Server(int number) {
            id = TestBackends.peer("shop", "node" + number, 80).id();
        }

        ServerTrafficSample sample(boolean local, boolean tellsWaiting) {
            ResponseTimeMovingAverage now = new ResponseTimeMovingAverage(
                    responses, rejected, Math.ceilDiv(sum, Math.clamp(responses, 1, 512)));
            ResponseTimes times = now.since(read, 0, 1);
            ServerTrafficSample sample = new ServerTrafficSample(
                    id,
                    100,
                    local,
                    false,
                    Optional.empty(),
                    times.responses() - failed,
                    failed,
                    0,
                    0,
                    times,
                    tellsWaiting ? open : 0);
            read = now;
            failed = 0;
            return sample;
        }
    }

    SimulatedBalancer(Farm farm, boolean firstIsLocal) {
        this.servers = IntStream.range(0, farm.servers()).mapToObj(Server::new).toList();
        this.leastconn = farm.leastconn();
        this.firstIsLocal = firstIsLocal;
    }

    /**
     * Chooses by smooth weighted round robin, with leastconn among the servers that have the fewest requests for their
     * weight.
     */
    int choose() {
        int candidates = firstIsLocal && decided.localShares().isEmpty() ? 1 : servers.size();
        int best = 0;
        int total = 0;
        for (int at = 0; at < candidates; at++) {
            Server server = servers.get(at);
            server.credit += leastconn ? 1 : server.weight;
            total += server.weight;
            int order = Double.compare(key(server), key(servers.get(best)));
            best = order < 0 || (order == 0 && server.credit > servers.get(best).credit) ? at : best;
        }
        Server chosen = servers.get(best);
        chosen.credit = leastconn ? 0 : chosen.credit - total;
        chosen.open++;
        return best;
    }

    private double key(Server server) {
        return leastconn && server.open > 0 ? (server.open + 1.0) / server.weight : 0;
    }

    void answered(int number, double seconds, int status) {
        Server server = servers.get(number);
        server.open--;
        server.responses++;
        server.failed += status / 100 == 5 ? 1 : 0;
        server.rejected += status / 100 == 4 ? 1 : 0;
        server.sum += Math.round(seconds * 1e3) - (server.responses > 512 ? Math.ceilDiv(server.sum, 512) : 0);
    }

    /** Makes a step. A slow proxy, as Traefik is, tells of no waiting requests, and takes the weights one step late. */
    PoolWeightAdjustments step(Duration elapsed) {
        boolean prompt = elapsed.toSeconds() < 2;
        PoolWeightAdjustments before = decided;
        List<ServerTrafficSample> news = servers.stream()
                .map(server -> server.sample(firstIsLocal && server == servers.getFirst(), prompt))
                .toList();
        decided = controller.step(news, Set.of(), DEFAULTS, LocalQueueingEvidence.UNWATCHED, elapsed, Duration.ZERO);
        for (Server server : servers) {
            ReducedWeight share = (prompt ? decided : before).lowered().get(server.id);
            server.weight = share == null ? 100 : share.percent().points();
        }
        return decided;
    }

    int[] weights() {
        return servers.stream().mapToInt(server -> server.weight).toArray();
    }
}
