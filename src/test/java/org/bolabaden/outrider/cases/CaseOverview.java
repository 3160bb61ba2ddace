package org.bolabaden.outrider.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.EventMutingRules;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.report.overview.DiagnosedCauses;
import org.bolabaden.outrider.core.report.overview.LocalProxyObservations;
import org.bolabaden.outrider.core.report.overview.NodeState;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.core.report.overview.ServiceHostNameIndex;
import org.bolabaden.outrider.features.fleet.routing.ExpectedServicesCalculator;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.frontdoor.checks.SimulatedRequestPaths;
import org.bolabaden.outrider.support.events.Cause;

/** Gathers a node's state at the end of a case, and prints the product's overview on it. */
record CaseOverview(CaseNode node, Collection<CaseNode> fleet, CaseFacts facts, Instant now) {
    /** Returns the headline, the causes, and the condition of each service with the plan for its backends. */
    String text(TraefikConfig written) {
        NodeState state = state(written);
        Overview overview = Overview.of(state, Set.of());
        List<String> lines = new ArrayList<>(List.of(overview.condition().symbol() + " " + overview.headline()));
        for (Cause cause : overview.causes()) {
            lines.addAll(List.of("", cause.condition().symbol() + " " + cause.sentence()));
            cause.why().lines().forEach(line -> lines.add("    " + line));
            lines.add("    → " + cause.next());
        }
        new TreeMap<>(overview.services()).forEach((name, condition) -> {
            lines.addAll(List.of("", name + ": " + condition.word()));
            servers(state.plan(), new ServiceName(name))
                    .forEach(server -> lines.add("    %s %s: %s"
                            .formatted(
                                    server.backend().id().endpoint(),
                                    server.serving() ? "gets clients" : "gets none",
                                    server.reason())));
        });
        return String.join("\n", lines) + "\n";
    }

    private static Stream<ServerPlan> servers(Plan plan, ServiceName name) {
        return Stream.ofNullable(plan.services().get(name)).flatMap(service -> service.servers().stream());
    }

    private NodeState state(TraefikConfig written) {
        Configuration running = node.routing().running();
        Plan plan = ExpectedServicesCalculator.of(node.plan());
        List<PathObservation> ways = new SimulatedRequestPaths()
                .watch(
                        new PlanToApply(node.plan(), running, false, false, now, 0),
                        node.traefik(),
                        node.traefik().with(written),
                        (host, _) -> answers(host));
        return new NodeState(
                now,
                plan,
                node.health(),
                BackendsReceivingTraffic.SILENT,
                EventMutingRules.planned(running.registry(), facts.drains, false, now),
                fleet.stream().map(one -> contact(one.name)).toList(),
                Optional.empty(),
                Map.of(),
                List.of(),
                LocalProxyObservations.of(ways),
                causes(plan));
    }

    /** A request is answered if the plan sends it to a living backend. The host of a port is empty. */
    private boolean answers(String host) {
        return !facts.failingAtTheProxy.contains(host)
                && node.plan().services().values().stream()
                        .filter(one -> host.isEmpty()
                                ? one.service().section() == RegistrySection.TCP
                                : ServiceHostNameIndex.of(one.service()).anyMatch(host::equals))
                        .allMatch(one -> one.servers().stream()
                                .anyMatch(server -> server.serving()
                                        && node.health()
                                                .get(server.backend().id())
                                                .verdict()
                                                .alive()));
    }

    private OverviewInput.OfNode contact(NodeName name) {
        boolean dead = facts.dead.containsKey(name);
        return new OverviewInput.OfNode(
                name.value(),
                dead ? OverviewInput.Contact.SILENT : OverviewInput.Contact.ANSWERS,
                facts.dead.getOrDefault(name, now),
                dead ? "no connection" : "",
                Map.of(),
                facts.drains.ofNode(name::equals));
    }

    private DiagnosedCauses causes(Plan plan) {
        if (node.routing().discovered().isEmpty()) {
            return new DiagnosedCauses(List.of(), List.of(), Map.of());
        }
        List<OverviewInput.OfName> labels = fleet.stream()
                .flatMap(owner -> SimulatedDecisions.labelFaults(owner.routing()).stream()
                        .map(fault ->
                                new OverviewInput.OfName(fault, owner.name.value(), servicesAt(fault.host(), plan))))
                .toList();
        return new DiagnosedCauses(SimulatedDecisions.causes(node.routing(), now), labels, Map.of());
    }

    private static List<String> servicesAt(String host, Plan plan) {
        return ServiceHostNameIndex.of(plan).getOrDefault(host, List.of()).stream()
                .map(service -> service.name().value())
                .toList();
    }
}
