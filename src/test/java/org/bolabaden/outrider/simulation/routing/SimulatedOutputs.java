package org.bolabaden.outrider.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.features.fleet.routing.TurnEligibilityEvaluator;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouters;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Checks the backends, plans, and writes the proxies' files in the order of {@code ProxyFileWriter} and
 * {@code OutputUpdateLoop}: a plan's small files first, and its rendered file at a later step. Each step returns true
 * if it has changed something.
 */
final class SimulatedOutputs {

    // The first rendering waits this long for the nodes that were never heard, as in RenderSchedule.
    private static final Duration FOR_NODES_AT_START = Duration.ofSeconds(10);

    private final Machine machine;
    private final SimulatedFleet fleet;
    private final Instant begun;
    private final SimulatedOverview overview;
    private final TemplateModelBuilder.Kept models = new TemplateModelBuilder.Kept();

    private Map<BackendId, BackendVerdict> verdicts = Map.of();
    private Optional<Wanted> toRender = Optional.empty();
    private Optional<Wanted> rendered = Optional.empty();

    /** What a plan is made from, apart from the time. */
    private record Wanted(
            Registry registry,
            Drains drains,
            Map<BackendId, BackendVerdict> verdicts,
            List<Instance> seen,
            boolean awaitsNodes) {

        boolean isUndecided() {
            return !registry.backends().stream().map(Backend::id).allMatch(verdicts::containsKey);
        }
    }

    SimulatedOutputs(Machine machine, SimulatedFleet fleet) {
        this.machine = machine;
        this.fleet = fleet;
        this.begun = fleet.now();
        this.overview = new SimulatedOverview(machine, fleet);
    }

    boolean check(OutriderProcess.Decision decided) {
        Map<BackendId, BackendVerdict> before = verdicts;
        Map<BackendId, BackendVerdict> next = new HashMap<>();
        for (Service service : decided.routing().running().registry().services().values()) {
            service.backends()
                    .forEach(backend -> next.put(
                            backend.id(),
                            new BackendVerdict(status(service, backend), Instant.EPOCH, "", Optional.empty())));
        }
        verdicts = next;
        return !next.equals(before);
    }

    Map<TurnEligibility.Of, TurnEligibility> checked(OutriderProcess.Decision decided) {
        return TurnEligibilityEvaluator.of(
                decided.routing(),
                id -> Optional.ofNullable(verdicts.get(id)),
                decided.input().drains(),
                fleet.now());
    }

    private BackendVerdict.Status status(Service service, Backend backend) {
        Machine owner = fleet.at(backend.node().value());
        if (!fleet.reaches(machine, owner)) {
            return BackendVerdict.Status.DOWN;
        }
        if (service.route().isEmpty()) {
            int port = backend.id().endpoint().port();
            return owner.containers().stream().anyMatch(one -> one.image().publishedPort() == port)
                    ? BackendVerdict.Status.UP
                    : BackendVerdict.Status.DOWN;
        }
        // A check cannot tell which of the owner's containers has answered.
        DiscoveredRoute route = service.route().get();
        boolean answered = owner.labels().http().routers().values().stream()
                .anyMatch(
                        router -> router.rule().orElseThrow().match(route.askedName(), route.path()) == Rule.Match.YES);
        return answered ? BackendVerdict.Status.UP : BackendVerdict.Status.ABSENT;
    }

    boolean writeSmallFiles(OutriderProcess.Decision decided) {
        List<Object> before = List.of(machine.written.passed(), toRender);
        PlannedRouting planned = decided.routing().planned();
        Optional<PassthroughRouters> passed = planned.files()
                .routers()
                .getOrDefault(
                        OutriderOwnedRouterFile.PASSED, machine.written.passed().map(OutriderOwnedRouters.class::cast))
                .map(PassthroughRouters.class::cast);
        if (!passed.equals(machine.written.passed())) {
            machine.written = machine.written.with(passed);
        }
        if (decided.input().own().traefik().isPresent()) {
            boolean awaits = planned.awaitsNodes() && fleet.now().isBefore(begun.plus(FOR_NODES_AT_START));
            toRender = Optional.of(new Wanted(
                    decided.routing().running().registry(),
                    decided.input().drains(),
                    verdicts,
                    decided.seen(),
                    awaits));
        }
        return !before.equals(List.of(machine.written.passed(), toRender));
    }

    boolean render() {
        if (toRender.equals(rendered)) {
            return false;
        }
        Wanted wanted = toRender.orElseThrow();
        if (rendered.isEmpty() && (wanted.awaitsNodes() || wanted.isUndecided())) {
            return false;
        }
        rendered = toRender;
        machine.written = machine.written.with(render(wanted));
        return true;
    }

    void requireTrueOverview(RoutingDecision routing) {
        toRender.ifPresent(wanted -> overview.requireTrue(routing, plan(wanted), verdicts, wanted.drains()));
    }

    private Plan plan(Wanted wanted) {
        NodeSettings settings = machine.files.settings();
        PlanInput input = PlanInput.judged(
                wanted.registry(),
                settings.healthChecks().pool(),
                wanted.verdicts(),
                Map.of(),
                wanted.drains(),
                fleet.now());
        return Planner.plan(0, input).plan();
    }

    private ProxyDirectory.Rendered render(Wanted wanted) {
        NodeSettings settings = machine.files.settings();
        Plan plan = plan(wanted);
        TemplateModel model = TemplateModelBuilder.of(settings, "simulated", plan, machine.state.traefik, models)
                .apply(settings.templates().getFirst());
        if (fleet.checksKeptResults()) {
            assertThat(model)
                    .as("the model that was kept, against one made from nothing")
                    .isEqualTo(TemplateModelBuilder.of(settings, "simulated", plan, machine.state.traefik)
                            .apply(settings.templates().getFirst()));
        }
        return new ProxyDirectory.Rendered(RenderedTraefikFile.of(model), model.hop(), ready(plan), wanted.seen());
    }

    private static List<Endpoint> ready(Plan plan) {
        return plan.services().values().stream()
                .filter(service -> service.service().port().equals(OptionalInt.of(Image.PORT)))
                .flatMap(ServicePlan::ready)
                .map(backend -> backend.id().endpoint())
                .toList();
    }
}
