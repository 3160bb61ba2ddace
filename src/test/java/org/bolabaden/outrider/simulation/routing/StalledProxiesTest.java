package org.bolabaden.outrider.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.simulation.routing.RoutingEvent.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A name gets a TCP router while the proxies of one simulated node load no files. */
@Tag("untimed")
class StalledProxiesTest {

    @Test
    void aNodeThatLacksThePassingRouterDoesNotCallTheNameWell() {
        assertNoRuleBreaks(stall(2), start(Image.TCP_OPEN), event(Kind.ELEVEN_MINUTES_PASS));
    }

    @Test
    void outdatedRoutersWithPatternsLeaveTheConnectionsToATcpRouter() {
        assertNoRuleBreaks(
                start(Image.LOGIN),
                event(Kind.FLEET_RESTS),
                stall(0),
                event(Kind.CONTAINER_STOPS),
                start(Image.TCP_OPEN),
                event(Kind.ELEVEN_MINUTES_PASS));
    }

    @Test
    void aNodeThatLosesItsStateClosesNoLoopWithARouterThatOnlyItsTraefikStillHas() {
        assertNoRuleBreaks(
                start(Image.TCP_OPEN),
                event(Kind.FLEET_RESTS),
                new RoutingEvent(Kind.CONTAINER_MOVES_TO_STALLED_PROXIES, 0, 0, Image.OPEN, 1),
                new RoutingEvent(Kind.OUTRIDER_LOSES_STATE, 1, 0, Image.OPEN, 1),
                event(Kind.ELEVEN_MINUTES_PASS));
    }

    private static void assertNoRuleBreaks(RoutingEvent... events) {
        RoutingSimulation.Run run =
                RoutingSimulation.run(new RoutingSchedule(1, 3, true, List.of(events)), Optional.empty());
        assertThat(run.broken()).as("after %s", run.story()).isEmpty();
    }

    private static RoutingEvent start(Image image) {
        return new RoutingEvent(Kind.CONTAINER_STARTS, 0, 0, image, 1);
    }

    private static RoutingEvent stall(int node) {
        return new RoutingEvent(Kind.PROXIES_STALL, node, 0, Image.OPEN, 1);
    }

    private static RoutingEvent event(Kind kind) {
        return new RoutingEvent(kind, 0, 0, Image.OPEN, 1);
    }
}
