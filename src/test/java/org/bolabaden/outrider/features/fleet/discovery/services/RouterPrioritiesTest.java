package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.bolabaden.outrider.core.config.routes.ClientIpRequirements;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;

/** Our routers for a name among those of labels. */
class RouterPrioritiesTest {
    private static final String HOST = "shop.example.org";
    private static final NodeName HERE = new NodeName("node1");
    private static final NodeName OTHER = new NodeName("node2");

    static List<FleetWideRoute> shared(Map<NodeName, NodeRoutes> words) {
        return TestRoutes.shared(words, NOW);
    }

    private static RouterPriorities here(NodeRoutes own) {
        return here(Map.of(HERE, own));
    }

    private static RouterPriorities here(Map<NodeName, NodeRoutes> routesByNode) {
        FleetRoutersForHostName host = FleetRoutersForHostName.byHost(HERE, routesByNode)
                .getOrDefault(new ClaimedHost(HOST), new FleetRoutersForHostName(Map.of(), Map.of(), List.of()));
        return RouterPriorities.of(HERE, EntryPointScheme.HTTPS, host);
    }

    @Test
    void aRouterThatANodeKeepsForItselfStandsAboveThoseThatSendItsClientsAway() {
        List<FleetWideRoute> all = shared(Map.of(OTHER, at("10.8.0.2", TestRoutes.ranking(route(HOST), 100))));

        assertThat(here(at("10.8.0.1")).below(all.getFirst())).isEqualTo(99);
        assertThat(here(TestRoutes.keeping(at("10.8.0.1"), HOST, "", 20)).below(all.getFirst()))
                .isEqualTo(19);
    }

    @Test
    void aListOfAddressesIsProtectedJustAboveItsLabel() {
        NodeRoutes here = at("10.8.0.1", TestRoutes.allowing(route(HOST), "10.8.0.0/24"));
        FleetWideRoute shop = shared(Map.of(HERE, here)).getFirst();

        assertThat(here(here).guard(shop))
                .hasValue(new HopRouterSettings.Guard(
                        TestRoutes.priority(shop.route()) + 1,
                        new ClientIpRequirements(List.of("10.8.0.0/24"), false, false),
                        List.of()));
        assertThat(here(at("10.8.0.1", route(HOST))).guard(shop)).isEmpty();
    }

    @Test
    void whileItsContainerIsSickTheyStandJustAboveTheLabelOfThisNodeAlone() {
        NodeRoutes here = at("10.8.0.1", route(HOST));
        List<FleetWideRoute> all = shared(Map.of(HERE, here, OTHER, at("10.8.0.2", route(HOST))));
        FleetWideRoute shop = all.getFirst();
        int label = TestRoutes.priority(shop.route());

        assertThat(here(here).below(shop)).isEqualTo(label - 1);
        assertThat(here(here).above(shop)).hasValue(label + 1);
        assertThat(here(at("10.8.0.1")).above(shop)).isEmpty();
    }

    @Test
    void theyStayThereWhenItLeavesSoThatAContainerThatComesBackIsCheckedBeforeItServes() {
        NodeRoutes here = at("10.8.0.1", route(HOST).gone(NOW));
        List<FleetWideRoute> all = shared(Map.of(HERE, here, OTHER, at("10.8.0.2", route(HOST))));

        assertThat(here(here).above(all.getFirst()))
                .hasValue(TestRoutes.priority(all.getFirst().route()) + 1);
    }

    @Test
    void anotherApplicationUnderTheSameRuleKeepsItsClients() {
        NodeRoutes here = at("10.8.0.1", route(HOST, "Host(`" + HOST + "`)", "other", 3000, NOW));
        List<FleetWideRoute> all = shared(Map.of(HERE, here, OTHER, at("10.8.0.2", route(HOST))));

        assertThat(here(here).above(all.getFirst())).isEmpty();
    }

    @Test
    void aRouterLocalOnlyForOtherRequestsOfTheHostDoesNotOutrankAHigherLabelOfAnotherNode() {
        String admin = "Host(`" + HOST + "`) && PathPrefix(`/admin`)";
        NodeRoutes there = at("10.8.0.2", route(HOST, admin, "admin", 80, NOW, 100));
        NodeRoutes own = TestRoutes.keeping(at("10.8.0.1"), HOST, "Host(`" + HOST + "`)", 20);

        assertThat(here(own).below(shared(Map.of(OTHER, there)).getFirst())).isEqualTo(99);
    }

    @Property
    void routesOfAnotherNodeKeepTheirOrderAmongThoseOfThisNode(
            @ForAll @Size(min = 2, max = 6) Set<@IntRange(min = 3, max = 12) Integer> priorities) {
        Map<NodeName, List<NodeRoute>> routes = Map.of(HERE, new ArrayList<>(), OTHER, new ArrayList<>());
        int index = 0;
        for (int priority : priorities) {
            String rule = "Host(`" + HOST + "`) && PathPrefix(`/" + priority + "`)";
            routes.get(index++ % 2 == 0 ? OTHER : HERE).add(route(HOST, rule, "r" + priority, 80, NOW, priority));
        }
        Map<NodeName, NodeRoutes> routesByNode = Map.of(
                HERE, at("10.8.0.1", routes.get(HERE).toArray(NodeRoute[]::new)),
                OTHER, at("10.8.0.2", routes.get(OTHER).toArray(NodeRoute[]::new)));

        List<Integer> asOnOneHost = shared(routesByNode).stream()
                .sorted(Comparator.comparingInt(route -> TestRoutes.priority(route.route())))
                .map(route -> route.owners().containsKey(HERE)
                        ? TestRoutes.priority(route.route())
                        : here(routesByNode).below(route))
                .toList();

        assertThat(asOnOneHost).isSorted().doesNotHaveDuplicates();
    }
}
