package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.SHOP;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.fleet;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node1;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node2;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node3;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.junit.jupiter.api.Test;

/** The names and the order of shared routes, and which nodes count as their rivals. */
class SharedRoutesOrderTest {
    private static final NodeRoute PAGES = label("pages", WHOLE, 10);
    private static final NodeRoute LATE = TestRoutes.since(label("late", WHOLE, 10), NOW);

    private static List<FleetWideRoute> shared(Report... reports) {
        return TestRoutes.shared(fleet(reports), NOW);
    }

    private static List<NodeName> ownersIfNode2IsOlder(CopyPolicy copyPolicy) {
        return shared(node1(TestRoutes.since(PAGES, NOW).with(copyPolicy)), node2(PAGES.with(copyPolicy)))
                .getFirst()
                .nodes();
    }

    @Test
    void copiesTakeTurnsByAgeAndAPoolIsListedByName() {
        assertThat(ownersIfNode2IsOlder(CopyPolicy.ONE_AT_A_TIME)).containsExactly(OTHER, HERE);
        assertThat(ownersIfNode2IsOlder(CopyPolicy.UNSAID)).containsExactly(HERE, OTHER);
    }

    @Test
    void routesAreSortedByNameWhateverTheirAge() {
        assertThat(shared(node1(PAGES, TestRoutes.since(TestRoutes.route("blog.example.org"), NOW))))
                .extracting(route -> route.name().value())
                .containsExactly("blog.example.org", SHOP);
    }

    @Test
    void aNewRouteForAllOfTheHostRenamesNoService() {
        assertThat(shared(node1(TestRoutes.ranking(LATE, 20)), node2(PAGES)))
                .extracting(route -> route.name() + " on " + route.nodes().getFirst())
                .containsExactly(SHOP + " on node2", SHOP + "_late on node1");
    }

    @Test
    void aNodeContestsOnlyTheRouteThatItLostTheNameTo() {
        assertThat(shared(node1(PAGES), node2(LATE), node3(TestRoutes.since(label("notice", WHOLE, 20), NOW))))
                .extracting(FleetWideRoute::contesting)
                .containsExactly(List.of(OTHER), List.of());
    }

    @Test
    void aDeadNodeDoesNotContestTheContainerThatReplacedIt() {
        AbsentNodes dead = new AbsentNodes(Map.of(OTHER, NOW.minusSeconds(60)), Map.of());

        assertThat(TestRoutes.shared(fleet(node1(LATE), node2(PAGES)), dead, NOW))
                .singleElement()
                .satisfies(route -> {
                    assertThat(route.nodes()).containsExactly(HERE);
                    assertThat(route.contesting()).isEmpty();
                });
    }
}
