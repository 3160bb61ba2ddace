package org.bolabaden.outrider.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The routing decision in a simulated fleet. A failing seed is the bug report: it prints the fewest events that break
 * the same rule.
 *
 * <p>One seed again: {@code -Doutrider.simulation.seed=N}. More seeds: {@code -Doutrider.simulation.schedules=N}.
 */
@Tag("untimed")
class RoutingSimulationTest {

    private static final int ENOUGH_TO_FIND = 60;

    /** The three usual seeds start HTTP routers, passthrough names and Outrider's own labels. */
    static LongStream seeds() {
        Long only = Long.getLong("outrider.simulation.seed");
        Long count = Long.getLong("outrider.simulation.schedules");
        if (only != null) {
            return LongStream.of(only);
        }
        return count == null ? LongStream.of(7, 16, 173) : LongStream.rangeClosed(1, count);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noScheduleBreaksARule(long seed) {
        assertThat(RoutingSimulation.of(seed).failure()).isEmpty();
    }

    /** The search begins at a seed that is known to find the fault, to save time. */
    @ParameterizedTest
    @CsvSource({
        "BELIEVES_THE_WRITTEN_FILES, WELL_MEANS_SERVED, 4",
        "ENDS_LEASES_BEFORE_TRAEFIK_HAS_LOADED, NO_LOOP, 16",
        "TAKES_RANKS_FOR_ENDED, GUARD_HOLDS, 53",
        "TAKES_RANKS_FOR_ENDED, OWNER_KEEPS_ITS_NAME, 24",
        "KEEPS_THE_FIRST_REPORT, SAME_OWNERS, 5",
        "CHANGES_FACTS_IN_PLACE, KEPT_RESULTS_CHANGE_NOTHING, 5"
    })
    void aPlantedFaultBreaksItsRule(PlantedFault fault, RoutingRule rule, long from) {
        assertThat(LongStream.range(from, from + ENOUGH_TO_FIND)
                        .anyMatch(seed -> run(seed, fault).breaks(rule)))
                .isTrue();
    }

    @Test
    void aSeedGivesTheSameRunAgain() {
        RoutingSimulation.Run first = run(14, PlantedFault.TAKES_RANKS_FOR_ENDED);
        RoutingSimulation.Run second = run(14, PlantedFault.TAKES_RANKS_FOR_ENDED);

        assertThat(second.story()).isEqualTo(first.story());
        assertThat(second.steps()).isEqualTo(first.steps());
    }

    @Test
    void aHolderGetsItsPortBackFromACopyThatHasStoodInForLong() {
        List<RoutingEvent> events = List.of(
                ofDatabase(RoutingEvent.Kind.CONTAINER_STARTS, 0),
                ofDatabase(RoutingEvent.Kind.FLEET_RESTS, 0),
                ofDatabase(RoutingEvent.Kind.CONTAINER_MOVES, 1),
                ofDatabase(RoutingEvent.Kind.FLEET_RESTS_LONG, 0),
                ofDatabase(RoutingEvent.Kind.CONTAINER_STARTS, 0));

        RoutingSimulation.Run run = RoutingSimulation.run(new RoutingSchedule(1, 3, false, events), Optional.empty());

        assertThat(run.broken()).isEmpty();
        assertThat(run.story())
                .contains("at rest: [DATABASE at [SHOP_DATABASE on node2]]")
                .endsWith("at rest: [DATABASE at [SHOP_DATABASE on node1]]");
    }

    @Test
    void aStoppedSiteWithMtlsKeepsItsNameFromAnOlderOpenRival() {
        List<RoutingEvent> events = List.of(
                new RoutingEvent(RoutingEvent.Kind.CONTAINER_STARTS, 0, 0, Image.OPEN, 1),
                new RoutingEvent(RoutingEvent.Kind.FLEET_RESTS, 0, 0, Image.OPEN, 1),
                new RoutingEvent(RoutingEvent.Kind.CONTAINER_STARTS, 1, 0, Image.CLIENT_CERTIFICATE, 1),
                new RoutingEvent(RoutingEvent.Kind.FLEET_RESTS, 0, 0, Image.OPEN, 1),
                new RoutingEvent(RoutingEvent.Kind.CONTAINER_STOPS, 1, 1, Image.CLIENT_CERTIFICATE, 1));

        RoutingSimulation.Run run = RoutingSimulation.run(new RoutingSchedule(1, 3, true, events), Optional.empty());

        assertThat(run.broken()).isEmpty();
        assertThat(run.story())
                .endsWith(
                        "at rest: [FRONT_PAGE at [CLIENT_CERTIFICATE on node2], ADMIN_PAGE at [CLIENT_CERTIFICATE on node2]]",
                        "CLIENT_CERTIFICATE on node2 stops",
                        "everything is mended",
                        "at rest: []");
    }

    /** A node runs an open router beside a stopped one with a login, and then the site with mTLS stops. */
    @Test
    void aStoppedLoginLeadsNoStrangerToARefusedRouterOfItsNode() {
        assertThat(RoutingSimulation.of(289).failure()).isEmpty();
    }

    private static RoutingEvent ofDatabase(RoutingEvent.Kind kind, int node) {
        return new RoutingEvent(kind, node, 0, Image.SHOP_DATABASE, 1);
    }

    private static RoutingSimulation.Run run(long seed, PlantedFault fault) {
        return RoutingSimulation.run(RoutingSchedule.of(seed), Optional.of(fault));
    }
}
