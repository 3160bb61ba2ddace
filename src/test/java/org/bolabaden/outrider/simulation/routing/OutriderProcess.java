package org.bolabaden.outrider.simulation.routing;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughStateFile;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReportJson;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingCalculator;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingInput;
import org.bolabaden.outrider.features.fleet.routing.KeptResults;
import org.bolabaden.outrider.features.fleet.routing.PreviousRoutingState;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;

/**
 * One run of a node's Outrider. It decides and saves in the order of {@code RoutingDecisionLoop}. Each step returns
 * true if it has changed something.
 */
final class OutriderProcess {

    private final Machine machine;
    private final SimulatedFleet fleet;
    private final SimulatedSources sources;
    private final SimulatedOutputs outputs;

    private Decision last;
    private String report;
    private boolean due = true;

    /**
     * A decision, and what it was made from.
     *
     * @param heard the JSON of the peers' reports
     * @param seen the containers at the last reading of Traefik
     */
    record Decision(
            FleetRoutingInput input, RoutingDecision routing, Map<NodeName, String> heard, List<Instance> seen) {}

    /** Starts with the machine's state directory, and makes the first decision from it. */
    OutriderProcess(Machine machine, SimulatedFleet fleet) {
        machine.state.reopen();
        this.machine = machine;
        this.fleet = fleet;
        this.sources = new SimulatedSources(machine, fleet);
        this.outputs = new SimulatedOutputs(machine, fleet);
        HopSecret mark = new HopSecret("%016x%016x".formatted(machine.state.losses, machine.address.hashCode()));
        this.last = decideFrom(PreviousRoutingState.of(machine.state.routing, machine.files, mark, fleet.now()));
        this.report = reportOf(last.routing().report());
    }

    /** Returns what the threads of this process can do next. */
    List<BooleanSupplier> steps() {
        List<BooleanSupplier> steps = new ArrayList<>(List.of(
                () -> wakes(sources.readTraefik()),
                () -> wakes(sources.askTraefik()),
                () -> wakes(sources.readDocker()),
                () -> wakes(sources.testLinks()),
                this::decide,
                this::save,
                () -> wakes(outputs.check(last)),
                () -> outputs.writeSmallFiles(last),
                outputs::render));
        for (Machine peer : fleet.peersOf(machine)) {
            steps.add(() -> sources.ask(peer));
            steps.add(() -> wakes(sources.hear(peer)));
        }
        return steps;
    }

    /** Makes the work due that the product repeats without any event. */
    void tick() {
        sources.readAgain();
        due = true;
    }

    void requireTrueOverview() {
        outputs.requireTrueOverview(last.routing());
    }

    Decision last() {
        return last;
    }

    /** Returns true if the last decision was made from the present facts. */
    boolean hasDecided() {
        return !due;
    }

    /** Returns the JSON with which this node answers its peers. */
    String report() {
        return report;
    }

    private boolean wakes(boolean changed) {
        due |= changed;
        return changed;
    }

    private boolean decide() {
        if (!due) {
            return false;
        }
        Decision before = last;
        last = decideFrom(last.routing().previous());
        due = false;
        if (saveLeases()) {
            last = decideFrom(last.routing().previous());
            due = saveLeases();
        }
        if (!last.routing().report().holders().equals(before.routing().report().holders())) {
            save();
            due = true;
        }
        due |= !outputs.checked(last).equals(last.input().checked());
        report = reportOf(last.routing().report());
        return true;
    }

    private Decision decideFrom(PreviousRoutingState previous) {
        FleetRoutingInput input = sources.input(last == null ? Map.of() : outputs.checked(last));
        RoutingDecision decided = FleetRoutingCalculator.decide(input, previous);
        if (fleet.checksKeptResults()) {
            RoutingRules.requireSameRouting(
                    machine, decided, FleetRoutingCalculator.decide(input, KeptResults.droppedFrom(previous)));
        }
        return new Decision(input, decided, sources.heardTexts(), sources.seen());
    }

    private boolean saveLeases() {
        PassthroughStateFile.Content before = machine.state.leases;
        machine.state.leases =
                last.routing().discovered().orElseThrow().passthrough().toStore();
        return !machine.state.leases.equals(before);
    }

    private boolean save() {
        SavedRouting before = machine.state.routing;
        machine.state.routing = last.routing().discovered().orElseThrow().saved();
        return !machine.state.routing.equals(before);
    }

    private String reportOf(LocalRoutingReport own) {
        NodeReport bare = new NodeReport(
                machine.name,
                "simulated",
                machine.files.registry().version(),
                machine.files.at(),
                Optional.empty(),
                0,
                Map.of(),
                LocalDrains.NONE.with(machine.state.drains),
                Map.of(),
                Map.of());
        return new String(
                NodeReportJson.write(bare.withRoutes(own.routes(), own.containers(), Map.of())
                        .withGone(own.gone())
                        .withExposure(own.exposure())
                        .withHolders(own.holders())),
                StandardCharsets.UTF_8);
    }
}
