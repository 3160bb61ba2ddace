package org.bolabaden.outrider.core.plan;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Mode;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionResult;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.Evidence;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.bolabaden.outrider.core.health.weights.PoolWeightAdjustments;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/**
 * Builds the planner's input. By default, backends belong to the service {@code site}, and the time is {@link #NOW}.
 */
public final class Situation {
    static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");

    private final Map<ServiceName, List<Backend>> backends = new LinkedHashMap<>();
    private final Map<ServiceName, List<ServiceName>> parents = new LinkedHashMap<>();
    private final Map<ServiceName, List<MaintenanceWindow>> ofServices = new LinkedHashMap<>();
    private final Map<NodeName, Node> nodes = new LinkedHashMap<>();
    private final Map<BackendId, BackendHealthForPlanning> held = new LinkedHashMap<>();
    private final Map<ServiceName, PrimaryDetectionMethod> sources = new LinkedHashMap<>();
    private final Map<ServiceName, Primary> primaries = new LinkedHashMap<>();
    private final Map<ServiceName, ServiceName> readPools = new LinkedHashMap<>();
    private final Map<BackendId, String> ejected = new LinkedHashMap<>();
    private LoadBalancingSettings rules = LoadBalancingSettings.DEFAULT;
    private PlannerCarryOverState before = PlannerCarryOverState.NONE;
    private Drains drains = Drains.NONE;
    private Map<ServiceName, PoolWeightAdjustments> shares = Map.of();
    private Instant now = NOW;

    public static Backend peer(String node) {
        return TestBackends.peer("site", node, 80);
    }

    static Backend local(String node) {
        return TestBackends.local("site", node, 80);
    }

    static BackendVerdict verdict(Status status) {
        return new BackendVerdict(status, NOW, "a test says so", Optional.of(InetAddress.ofLiteral("10.0.0.1")));
    }

    static BackendHealthForPlanning judged(Status status, HealthVerdictReason rule, int response) {
        return new BackendHealthForPlanning(
                new BackendVerdict(status, NOW, "a test says so", Optional.empty(), rule, Evidence.NONE),
                Optional.empty(),
                response);
    }

    Situation with(Backend backend, BackendHealthForPlanning known) {
        backends.computeIfAbsent(backend.id().service(), name -> new ArrayList<>())
                .add(backend);
        held.put(backend.id(), known);
        return this;
    }

    Situation with(Backend backend, Status status) {
        return with(backend, BackendHealthForPlanning.of(verdict(status)));
    }

    public Situation up(Backend... some) {
        for (Backend backend : some) {
            with(backend, Status.UP);
        }
        return this;
    }

    public Situation down(Backend... some) {
        for (Backend backend : some) {
            with(backend, Status.DOWN);
        }
        return this;
    }

    Situation unverified(Backend... some) {
        for (Backend backend : some) {
            with(backend, Status.UNVERIFIED);
        }
        return this;
    }

    Situation recovered(Backend backend, Duration ago) {
        return with(backend, new BackendHealthForPlanning(verdict(Status.UP), Optional.of(NOW.minus(ago)), 0));
    }

    Situation ejected(Backend backend) {
        ejected.put(backend.id(), "GET / answers 500");
        return up(backend);
    }

    Situation shares(PoolWeightAdjustments asked) {
        shares = Map.of(new ServiceName("site"), asked);
        return this;
    }

    Situation lowered(Backend backend, int percent) {
        return lowered(backend, new ReducedWeight(new Percent(percent), "slow: 260 ms, the others 52 ms"));
    }

    Situation lowered(Backend backend, ReducedWeight share) {
        return shares(
                new PoolWeightAdjustments(Map.of(backend.id(), share), Optional.empty(), Optional.empty(), Map.of()));
    }

    Situation slowStart(Duration time) {
        rules = new LoadBalancingSettings(Optional.of(time), rules.latencyWeights(), rules.panic(), true);
        return this;
    }

    Situation withoutLocalFirst() {
        rules = new LoadBalancingSettings(rules.slowStart(), rules.latencyWeights(), rules.panic(), false);
        return this;
    }

    Situation panicBelow(int threshold) {
        rules = new LoadBalancingSettings(
                rules.slowStart(), rules.latencyWeights(), Optional.of(new Percent(threshold)), true);
        return this;
    }

    Situation dependsOn(String child, String parent) {
        parents.computeIfAbsent(new ServiceName(child), name -> new ArrayList<>())
                .add(new ServiceName(parent));
        return this;
    }

    /** A window of that service that is open for an hour from {@link #NOW}. */
    Situation serviceWindow(String service, Mode mode) {
        ofServices
                .computeIfAbsent(new ServiceName(service), name -> new ArrayList<>())
                .add(hour(mode));
        return this;
    }

    /** A window of that node that is open for an hour from {@link #NOW}. */
    Situation nodeWindow(String node, Mode mode) {
        NodeName name = new NodeName(node);
        nodes.put(name, new Node(name, Optional.empty(), List.of(hour(mode))));
        return this;
    }

    private static MaintenanceWindow hour(Mode mode) {
        return new MaintenanceWindow(
                new MaintenanceWindow.Once(new MaintenanceWindow.Span(NOW, NOW.plus(Duration.ofHours(1)))),
                mode,
                Optional.of("new disk"));
    }

    /** The service {@code site} has one primary at the most, which is asked for by {@code ROLE}. */
    Situation withPrimary() {
        sources.put(
                new ServiceName("site"),
                new PrimaryDetectionMethod.ByRole(Optional.empty(), HealthCheckTlsSettings.OFF));
        return this;
    }

    /** Like {@link #withPrimary}, with this as the current primary. */
    Situation primary(Primary primary) {
        primaries.put(new ServiceName("site"), primary);
        return withPrimary();
    }

    /** Makes that service the read pool of {@code site}. */
    Situation readPool(String service) {
        readPools.put(new ServiceName(service), new ServiceName("site"));
        return this;
    }

    /** Drained from {@link #NOW} for half an hour, on this node. */
    Situation drained(DrainTarget target, boolean forced) {
        drains = drains.with(new Drain(
                target,
                Optional.of("new kernel"),
                NOW,
                Optional.of(NOW.plus(Duration.ofMinutes(30))),
                forced,
                new NodeName("here")));
        return this;
    }

    Situation at(Instant time) {
        now = time;
        return this;
    }

    Situation after(PlanResult earlier) {
        before = earlier.carryOver();
        return this;
    }

    Registry registry() {
        Map<ServiceName, Service> services = new LinkedHashMap<>();
        backends.forEach((name, some) -> {
            Service plain = TestBackends.service(some);
            services.put(
                    name,
                    new Service(
                            name,
                            plain.section(),
                            plain.aliases(),
                            plain.port(),
                            plain.balance(),
                            plain.cache(),
                            Optional.ofNullable(sources.get(name)),
                            parents.getOrDefault(name, List.of()),
                            ofServices.getOrDefault(name, List.of()),
                            some,
                            Optional.ofNullable(readPools.get(name)),
                            List.of(),
                            Optional.empty(),
                            Optional.empty()));
        });
        return new Registry("test", nodes, services, false);
    }

    PlanInput circumstances() {
        return new PlanInput(
                registry(),
                rules,
                held,
                primaries,
                drains,
                new OutlierDetectionResult(ejected, shares, Set.of(), Set.of(), Set.of()),
                Set.of(),
                before,
                now);
    }

    EventMutingRules mutes() {
        PlanInput circumstances = circumstances();
        return new EventMutingRules(circumstances.registry(), drains, circumstances::alive, now);
    }

    public PlanResult decide() {
        return Planner.plan(1, circumstances());
    }

    ServicePlan service(String name) {
        return decide().plan().services().get(new ServiceName(name));
    }

    List<ServerPlan> servers() {
        return service("site").servers();
    }

    ServerPlan server(Backend backend) {
        return servers().stream()
                .filter(server -> server.backend().equals(backend))
                .findFirst()
                .orElseThrow();
    }
}
