package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.junit.jupiter.api.Test;

/** What all nodes serve, by what each says of itself. */
class FleetWideRoutesTest {
    private static final String SHOP = "shop.example.org";
    private static final String RULE = "Host(`" + SHOP + "`)";
    private static final NodeName ONE = new NodeName("node1");
    private static final NodeName TWO = new NodeName("node2");

    private static List<FleetWideRoute> merged(Map<NodeName, NodeRoutes> words) {
        return TestRoutes.shared(words, NOW);
    }

    @Test
    void theSameOnTwoNodesIsAPool() {
        FleetWideRoute shop = merged(Map.of(ONE, at("10.8.0.1", route(SHOP)), TWO, at("10.8.0.2", route(SHOP))))
                .getFirst();

        assertThat(shop.name()).hasToString(SHOP);
        assertThat(shop.nodes()).containsExactly(ONE, TWO);
        assertThat(shop.apart()).isEmpty();
    }

    @Test
    void somethingElseUnderTheSameRuleStaysApartAndTheFirstKeepsTheName() {
        NodeRoute later = route(SHOP, RULE, "other", 3000, NOW);
        FleetWideRoute shop = merged(Map.of(ONE, at("10.8.0.1", later), TWO, at("10.8.0.2", route(SHOP))))
                .getFirst();

        assertThat(shop.nodes()).containsExactly(TWO);
        assertThat(shop.apart()).containsOnlyKeys(ONE);
    }

    /** Else the third node's clients would get round the list of one by that of the other. */
    @Test
    void aNodeThatLetsInMoreAddressesStaysApartEvenIfItIsOlder() {
        NodeRoute listed = TestRoutes.allowing(TestRoutes.since(route(SHOP), NOW), "192.0.2.0/24", "10.8.0.0/24");
        FleetWideRoute shop = merged(Map.of(ONE, at("10.8.0.1", listed), TWO, at("10.8.0.2", route(SHOP))))
                .getFirst();

        assertThat(shop.nodes()).containsExactly(ONE);
        assertThat(shop.apart()).containsOnlyKeys(TWO);
    }

    @Test
    void whatNobodyHasAnyMoreIsKnownForTenMinutesUnlessAnotherRuleHasItsHost() {
        NodeRoutes word = at("10.8.0.1", route(SHOP).gone(NOW.minusSeconds(60)));
        assertThat(merged(Map.of(ONE, word))).singleElement().matches(FleetWideRoute::isGone);

        NodeRoute other = route(SHOP, RULE + " && PathPrefix(`/`)", "new", 80, NOW);
        assertThat(merged(Map.of(ONE, word, TWO, at("10.8.0.2", other))))
                .singleElement()
                .matches(route -> !route.isGone());

        assertThat(TestRoutes.shared(Map.of(ONE, word), NOW.plus(Duration.ofMinutes(10))))
                .isEmpty();
    }

    @Test
    void aHostThatOneNodeProtectsByTlsIsNobodyElses() {
        NodeRoutes closing = new NodeRoutes(
                at("10.8.0.1").edge(),
                at("10.8.0.1").plainEdge(),
                at("10.8.0.1").entryPoints(),
                List.of(),
                List.of(SHOP),
                List.of(),
                Optional.empty(),
                Optional.empty());

        assertThat(merged(Map.of(ONE, closing, TWO, at("10.8.0.2", route(SHOP)))))
                .isEmpty();
    }

    /** Some routes, of few hosts, paths, routers and times, so that they meet. */
    private static NodeRoute any(int number) {
        Random random = new Random(number);
        String host = "h" + random.nextInt(3) + ".example.org";
        String rule =
                "Host(`" + host + "`)" + (random.nextBoolean() ? "" : " && PathPrefix(`/p" + random.nextInt(2) + "`)");
        NodeRoute route =
                route(host, rule, "r" + random.nextInt(2), 80 + random.nextInt(2), NOW.minusSeconds(random.nextInt(5)));
        return random.nextInt(4) == 0 ? route.gone(NOW.minusSeconds(random.nextInt(900))) : route;
    }

    @Property(tries = 500)
    void allNodesThatHeardTheSameServeTheSameAndNobodyLosesANameThatHeHas(
            @ForAll @Size(min = 1, max = 5) List<@Size(max = 6) List<@IntRange(min = 0, max = 200) Integer>> nodes,
            @ForAll int seed) {
        Map<NodeName, NodeRoutes> words = new LinkedHashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            words.put(
                    new NodeName("node" + i),
                    at(
                            "10.8.0." + i,
                            nodes.get(i).stream().map(FleetWideRoutesTest::any).toArray(NodeRoute[]::new)));
        }
        List<NodeName> order = new ArrayList<>(words.keySet());
        Collections.shuffle(order, new Random(seed));
        Map<NodeName, NodeRoutes> otherwise = new LinkedHashMap<>();
        order.forEach(node -> otherwise.put(node, words.get(node)));

        List<FleetWideRoute> shared = merged(words);

        assertThat(merged(otherwise)).isEqualTo(shared);
        assertThat(shared).extracting(FleetWideRoute::name).doesNotHaveDuplicates();
        words.forEach((node, word) -> word.routes().stream()
                .filter(route -> route.gone().isEmpty())
                .forEach(route -> assertThat(shared)
                        .anyMatch(one -> one.route().rule().equals(route.rule())
                                && !one.isGone()
                                && (one.owners().containsKey(node)
                                        || one.apart().containsKey(node)))));
    }
}
