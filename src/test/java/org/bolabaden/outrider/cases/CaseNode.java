package org.bolabaden.outrider.cases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.RiseFallThresholds;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.OrphanedRouterStatus;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughObservedState;
import org.bolabaden.outrider.features.fleet.docker.SimulatedDocker;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingCalculator;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingInput;
import org.bolabaden.outrider.features.fleet.routing.PreviousRoutingState;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;
import org.bolabaden.outrider.features.fleet.routing.TurnEligibilityEvaluator;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.features.outputs.traefik.SimulatedTraefikBeside;

/** One node of a case. In each iteration it decides the routing, checks the backends and plans. */
final class CaseNode {
    private static final Optional<TraefikVersion> VERSION = Optional.of(new TraefikVersion(3, 6, 0));
    private static final RiseFallThresholds THRESHOLDS = new RiseFallThresholds(2, 2);
    private static final ProbeResult.Timings ONE_MILLISECOND = new ProbeResult.Timings(0, 0, 0, 0, 1_000_000);
    private static final Set<Integer> FREE_PORTS = Set.of(5432, 6379);

    final NodeName name;
    private final Configuration files;
    private final List<JsonNode> entryPoints;
    private final CaseFacts facts;
    private final SimulatedTraefikBeside routers = new SimulatedTraefikBeside();
    private Map<BackendId, BackendHealth> health = Map.of();
    private RoutingDecision routing;
    private Plan plan;
    private long readings;

    CaseNode(NodeName name, CaseFolder folder, CaseFacts facts, Instant now)
            throws IOException, ConfigurationException {
        this.name = name;
        this.files = folder.configuration(name, now);
        this.entryPoints = folder.list("entry-points.yaml");
        this.facts = facts;
        PreviousRoutingState blank = PreviousRoutingState.of(
                SavedRouting.NONE,
                files,
                new HopSecret("%032x".formatted(name.value().hashCode())),
                now);
        this.routing = SimulatedDecisions.undecided(files, blank);
    }

    void turn(List<CaseNode> others, Instant now) throws IOException {
        CasePeers peers = new CasePeers(others, facts.dead);
        Map<TurnEligibility.Of, TurnEligibility> checked = TurnEligibilityEvaluator.of(
                routing, id -> Optional.ofNullable(health.get(id)).map(BackendHealth::verdict), facts.drains, now);
        routing = FleetRoutingCalculator.decide(
                new FleetRoutingInput(
                        files,
                        own(),
                        peers.reports(),
                        peers.links(),
                        passing(peers),
                        facts.drains,
                        now,
                        false,
                        checked),
                routing.previous());
        health = check(now);
        Map<BackendId, BackendVerdict> verdicts = new HashMap<>();
        health.forEach((id, health) -> verdicts.put(id, health.verdict()));
        PlanInput input = PlanInput.judged(
                routing.running().registry(),
                files.settings().healthChecks().pool(),
                verdicts,
                facts.primaries,
                facts.drains,
                now);
        Plan pools = Planner.plan(0, input).plan();
        plan = new Plan(0, pools.services(), pools.hopConfig(), routing.planned(), pools.closed());
    }

    private FleetRoutingInput.OwnNode own() throws IOException {
        ArrayNode listed = JsonNodeFactory.instance.arrayNode();
        facts.containersOn(name).forEach(container -> listed.add(container.inDocker()));
        return new FleetRoutingInput.OwnNode(
                Optional.of(TraefikPollResult.of(
                        ++readings, traefik(), VERSION, TraefikPoller.edge(files), files.settings(), () -> false)),
                Optional.of(SimulatedDocker.listed(listed)),
                FREE_PORTS,
                "",
                true,
                OptionalInt.empty());
    }

    /** The leases of the last decision are on the disk by now, and Traefik has loaded its routers. */
    private PassthroughObservedState passing(CasePeers peers) {
        return new PassthroughObservedState(
                routing.discovered()
                        .map(last -> last.passthrough().toStore())
                        .orElse(PassthroughObservedState.NONE.stored()),
                passedRouters().stream().mapToLong(PassthroughRouters::version).findFirst(),
                OrphanedRouterStatus.NONE,
                peers.portTests(),
                Set.of(),
                Set.of(),
                List.of());
    }

    private Map<BackendId, BackendHealth> check(Instant now) {
        Map<BackendId, BackendHealth> next = new HashMap<>();
        for (Service service : routing.running().registry().services().values()) {
            boolean fromLabels = files.registry().service(service.name()).isEmpty();
            for (Backend backend : service.backends()) {
                ProbeResult result = new ProbeResult(
                        now, ONE_MILLISECOND, facts.check(service, backend, fromLabels), Optional.empty(), 0);
                next.put(
                        backend.id(),
                        health.getOrDefault(backend.id(), BackendHealth.unverified(now))
                                .after(result, now, THRESHOLDS));
            }
        }
        return next;
    }

    /** Returns what this node's Traefik has apart from Outrider's files. */
    TraefikConfig traefik() {
        List<CaseContainer> own = facts.containersOn(name);
        return ApiConfigParser.read(
                entryPoints,
                CaseContainer.inTraefik(own, "http"),
                CaseContainer.inTraefik(own, "tcp"),
                Optional.of(false));
    }

    TemplateModel model(NodeSettings.Template template) {
        NodeSettings settings = routing.running().settings();
        routers.take(new TraefikSnapshot(TraefikConfig.EMPTY, Optional.of(traefik()), VERSION), settings);
        return TemplateModelBuilder.of(settings, "of-the-case", plan, routers).apply(template);
    }

    Optional<PassthroughRouters> passedRouters() {
        return routing.planned()
                .files()
                .routers()
                .getOrDefault(OutriderOwnedRouterFile.PASSED, Optional.empty())
                .map(PassthroughRouters.class::cast);
    }

    String address() {
        return files.registry().nodes().get(name).address().orElseThrow();
    }

    RoutingDecision routing() {
        return routing;
    }

    Plan plan() {
        return plan;
    }

    Map<BackendId, BackendHealth> health() {
        return health;
    }
}
