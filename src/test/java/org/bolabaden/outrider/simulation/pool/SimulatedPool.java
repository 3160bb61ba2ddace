package org.bolabaden.outrider.simulation.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.outliers.SimulatedOutliers;
import org.bolabaden.outrider.core.plan.FleetRoutingPlan;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.core.plan.ServerStateRule;
import org.bolabaden.outrider.simulation.Time;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * One site with its clients. The health tracker, ejection, the controller of weights and the planner are the product's.
 */
final class SimulatedPool {
    // HAProxy's counters are read at this pace.
    private static final double READING = 0.25;

    final PoolClock clock;
    final PoolProxy proxy;
    final Map<BackendId, PoolServer> servers = new LinkedHashMap<>();
    final Set<ServerStateRule> acted = EnumSet.noneOf(ServerStateRule.class);
    double rate = 60;
    // False for a proxy that counts no responses, as with TCP sessions.
    boolean counted = true;
    private final PoolProbes probes;
    private final Configuration running;
    private final Path state;
    private SimulatedOutliers outliers;
    private final Planner planner;
    private Drains drains = Drains.NONE;
    private Plan plan = Plan.EMPTY;
    private Optional<Instant> due = Optional.empty();
    private Map<BackendId, ResponseCounts> read = Map.of();
    private Instant readAt = Instant.EPOCH;

    SimulatedPool(long seed, Path home, NodeSettings settings, int size, boolean firstIsLocal) {
        state = home.resolve("state-" + UUID.randomUUID());
        clock = new PoolClock(new Time(() -> {}), new Random(seed));
        List<Backend> backends = IntStream.range(0, size)
                .mapToObj(at -> TestBackends.backend(
                        "shop.example.org", "node" + at, 80, firstIsLocal && at == 0, Weight.DEFAULT))
                .toList();
        backends.forEach(backend -> servers.put(backend.id(), new PoolServer(backend)));
        Service site = Service.ofContainers(
                backends.getFirst().id().service(),
                RegistrySection.HTTP,
                OptionalInt.empty(),
                backends,
                CopyPolicy.UNSAID);
        running = new Configuration(settings, TestBackends.registry(site), clock.instant());
        proxy = new PoolProxy(clock, servers);
        probes = new PoolProbes(clock, servers, running, this::replan);
        outliers = startOutliers();
        planner = new Planner(
                new Planner.Sources(
                        () -> plan.sequence() + 1,
                        () -> new Planner.Routed(running, _ -> FleetRoutingPlan.NONE),
                        probes.health,
                        Map::of,
                        _ -> drains,
                        _ -> Optional.empty(),
                        () -> outliers.stage().outliers(),
                        Set::of),
                clock);
        replan();
        clock.every(READING, this::read);
        awaitClient(new Random(clock.random().nextLong()));
    }

    private SimulatedOutliers startOutliers() {
        SimulatedOutliers started = SimulatedOutliers.of(
                () -> plan,
                probes.health,
                () -> read,
                probes::frontPage,
                state,
                this::replan,
                event -> assertThat(event.toString()).doesNotContain("_fault"));
        started.stage().configure(running);
        return started;
    }

    /** Has outlier detection and the weights begin anew, with the same state directory. */
    void restart() {
        outliers.stage().close();
        outliers = startOutliers();
        replan();
    }

    PoolServer server(int number) {
        return List.copyOf(servers.values()).get(number);
    }

    /** Tells Outrider that the proxy already uses these servers. */
    void adopt(Collection<PoolServer> serving) {
        serving.forEach(server -> probes.health.adopt(Map.of(server.backend.id(), PoolProbes.ADDRESS)));
    }

    void drain(PoolServer server) {
        NodeName node = server.backend.node();
        drains = drains.with(new Drain(
                new DrainTarget.OfNode(node), Optional.empty(), clock.instant(), Optional.empty(), false, node));
        replan();
    }

    void undrain() {
        drains = Drains.NONE;
        replan();
    }

    private void awaitClient(Random clients) {
        clock.in(clients.nextExponential() / rate, () -> {
            proxy.request(clients);
            awaitClient(clients);
        });
    }

    private void read() {
        if (!counted) {
            proxy.counts.clear();
        }
        proxy.counts.forEach((id, now) -> {
            if (now.answered() > read.getOrDefault(id, ResponseCounts.NONE).answered()) {
                probes.health.answeredClient(id, readAt);
            }
        });
        read = new HashMap<>(proxy.counts);
        readAt = clock.instant();
        outliers.turn(readAt);
        due.filter(readAt::isAfter).ifPresent(_ -> replan());
    }

    private void replan() {
        clock.in(0, () -> {
            Planner.Made made = planner.make(false, 0);
            plan = made.update().plan();
            due = made.again();
            proxy.plan = plan.services().values().iterator().next().servers();
            proxy.plan.forEach(server -> acted.add(server.rule()));
        });
    }
}
