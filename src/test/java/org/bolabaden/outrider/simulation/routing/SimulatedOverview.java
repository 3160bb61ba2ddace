package org.bolabaden.outrider.simulation.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.EventMutingRules;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.DiagnosedCauses;
import org.bolabaden.outrider.core.report.overview.LocalProxyObservations;
import org.bolabaden.outrider.core.report.overview.NodeState;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.features.frontdoor.checks.SimulatedRequestPaths;
import org.bolabaden.outrider.support.events.Condition;

/** Makes a node's overview without any finder of causes, and compares it with what the node's clients get. */
final class SimulatedOverview {
    private final Machine machine;
    private final SimulatedFleet fleet;
    private final SimulatedRequests visits;
    private final SimulatedRequestPaths ways = new SimulatedRequestPaths();

    SimulatedOverview(Machine machine, SimulatedFleet fleet) {
        this.machine = machine;
        this.fleet = fleet;
        this.visits = new SimulatedRequests(fleet);
    }

    void requireTrue(RoutingDecision routing, Plan ofServices, Map<BackendId, BackendVerdict> checks, Drains drains) {
        Plan plan = new Plan(0, ofServices.services(), ofServices.hopConfig(), routing.planned());
        NodeState state = state(routing.running(), plan, checks, drains);
        Map<String, Condition> conditions = Overview.of(state, Set.of()).services();
        Stream.concat(
                        plan.services().values().stream().map(ServicePlan::service),
                        PlannedRouting.of(plan).passthrough().stream().map(PassthroughService::service))
                .filter(service -> conditions.get(service.name().value()) == Condition.WELL && !isServed(service))
                .findFirst()
                .ifPresent(service -> {
                    throw new BrokenRule(
                            RoutingRule.WELL_MEANS_SERVED,
                            "%s calls %s well, and its visitors fail; the evidence is %s"
                                    .formatted(
                                            machine.name,
                                            service.name(),
                                            state.proxyObservations().paths()));
                });
    }

    private boolean isServed(Service service) {
        return service.port().equals(OptionalInt.of(Image.PORT))
                ? answers("", "")
                : answers(Image.HOST, service.route().map(DiscoveredRoute::path).orElse("/"));
    }

    /** Any other host is that of the node's own container, which never fails. */
    private boolean answers(String host, String path) {
        return host.isEmpty()
                ? !visits.ofPort(machine).isEmpty()
                : !host.equals(Image.HOST)
                        || !visits.of(machine, Request.ofStaff(path)).isEmpty();
    }

    /**
     * The state says nothing of peers or of HAProxy's servers, so that only checks, routers and requests can speak
     * against a name.
     */
    private NodeState state(Configuration running, Plan plan, Map<BackendId, BackendVerdict> checks, Drains drains) {
        Instant now = fleet.now();
        PlanToApply update = new PlanToApply(plan, running, false, false, now, 0);
        List<PathObservation> evidence = fleet.has(PlantedFault.BELIEVES_THE_WRITTEN_FILES)
                ? ways.watch(update, machine.labels(), machine.written.beside(machine.labels()), (_, _) -> true)
                : ways.watch(update, machine.labels(), machine.traefik(), this::answers);
        List<OverviewInput.OfNode> nodes = Stream.concat(Stream.of(machine), fleet.peersOf(machine).stream())
                .map(node -> new OverviewInput.OfNode(
                        node.name.value(), OverviewInput.Contact.ANSWERS, now, "", Map.of(), false))
                .toList();
        return new NodeState(
                now,
                plan,
                checks.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, check -> health(check.getValue()))),
                BackendsReceivingTraffic.SILENT,
                EventMutingRules.planned(running.registry(), drains, false, now),
                nodes,
                Optional.empty(),
                Map.of(),
                List.of(),
                LocalProxyObservations.of(evidence),
                new DiagnosedCauses(List.of(), List.of(), Map.of()));
    }

    private static BackendHealth health(BackendVerdict verdict) {
        BackendHealth blank = BackendHealth.unverified(verdict.since());
        return new BackendHealth(
                blank.state(),
                verdict,
                blank.last(),
                blank.transitions(),
                blank.latency(),
                blank.flap(),
                blank.silence(),
                blank.served());
    }
}
