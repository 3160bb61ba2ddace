package org.bolabaden.outrider.simulation.routing;

import java.util.List;
import java.util.Optional;

/** Runs generated schedules of the routing, and describes those that break a rule. */
public final class RoutingSimulation {

    private RoutingSimulation() {}

    /**
     * How a run ended.
     *
     * @param failure the broken rule, with the smallest schedule that breaks it; empty if all rules held
     */
    public record Outcome(long steps, Optional<String> failure) {}

    /** What happened in a run, up to its end or to the first broken rule. */
    record Run(Optional<BrokenRule> broken, List<String> story, long steps) {

        boolean breaks(RoutingRule rule) {
            return broken.filter(one -> one.rule == rule).isPresent();
        }
    }

    /** Runs the schedule of that seed. */
    public static Outcome of(long seed) {
        RoutingSchedule schedule = RoutingSchedule.of(seed);
        Run run = run(schedule, Optional.empty());
        return new Outcome(run.steps(), run.broken().map(broken -> report(schedule, broken.rule)));
    }

    static Run run(RoutingSchedule schedule, Optional<PlantedFault> planted) {
        RoutingWorld world = new RoutingWorld(schedule, planted);
        try {
            world.run(schedule.events());
            return new Run(Optional.empty(), world.story(), world.steps());
        } catch (BrokenRule broken) {
            return new Run(Optional.of(broken), world.story(), world.steps());
        }
    }

    private static String report(RoutingSchedule failing, RoutingRule rule) {
        RoutingSchedule small = failing;
        for (int event = failing.events().size() - 1; event >= 0; event--) {
            RoutingSchedule fewer = small.without(event);
            small = run(fewer, Optional.empty()).breaks(rule) ? fewer : small;
        }
        Run run = run(small, Optional.empty());
        return "%s%nwith %d nodes and the %s, after:%n  %s%nagain: ./mvnw test -Dtest=RoutingSimulationTest -Doutrider.simulation.seed=%d"
                .formatted(
                        run.broken().orElseThrow().getMessage(),
                        small.nodes(),
                        small.proxyHop() ? "PROXY hop" : "hop by headers",
                        String.join("\n  ", run.story()),
                        small.seed());
    }
}
