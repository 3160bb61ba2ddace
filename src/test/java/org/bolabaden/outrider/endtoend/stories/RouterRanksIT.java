package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.BothHops;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Routers of two nodes rank as they would on one host, by both hops. The last tests add the user's own catch-all. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class RouterRanksIT {
    /** The priorities of a host's pages, and of its /api on the other node. */
    private static final List<List<Integer>> PAIRS =
            List.of(List.of(1, 2), List.of(10, 11), List.of(-2, -1), List.of(-1, 1));

    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;

    @BeforeAll
    static void twoNodes(@TempDir Path directory) throws IOException {
        fleet = BothHops.fleet(directory, "http: {tls: {}}");
        fleet.certify("example.org", "*.example.org");
        alder = fleet.node(1);
        birch = fleet.node(2);
        for (int pair = 0; pair < PAIRS.size(); pair++) {
            publish(alder, "pages" + pair, host("shop" + pair), PAIRS.get(pair).getFirst());
            publish(birch, "api" + pair, api("shop" + pair), PAIRS.get(pair).getLast());
        }
        fleet.start();
        BothHops.awaitWays(fleet);
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    @Test
    @Order(1)
    void prioritiesNextToEachOtherKeepTheirOrderWheneverTraefikSortsAgain() {
        eventually(RouterRanksIT::eachPathHasItsContainer);

        for (int round = 0; round < 3; round++) {
            Sites.awaitHeard(fleet, alder, birch);
            Sites.awaitHeard(fleet, birch, alder);
            eachPathHasItsContainer();
        }
    }

    @Test
    @Order(2)
    void aDrainedContainerIsPassedOverThoughAnotherLabelHasTheNextPriority() {
        fleet.nodes().forEach(node -> publish(node, "twin", host("twin"), 10));
        publish(birch, "twin-api", api("twin"), 11);
        eventually(
                () -> assertThat(ask(birch, "twin.example.org/api").container()).isEqualTo("twin-api"));
        eventually(() -> assertThat(birch.outrider()
                        .get("/api/v1/services/twin.example.org")
                        .body())
                .contains(alder.privateAddress(), birch.privateAddress()));

        // The drain is refused until alder's copy has passed a check.
        eventually(() -> {
            var drain = birch.outrider().run("drain", "twin.example.org/" + birch.privateAddress() + ":443", "--wait");
            assertThat(drain.exit()).as(drain.text()).isZero();
        });

        eventually(
                () -> assertThat(ask(birch, "twin.example.org/").seen("node")).isEqualTo("alder"));
        assertThat(ask(birch, "twin.example.org/api").container()).isEqualTo("twin-api");
    }

    @Test
    @Order(3)
    void routersThatOnlyRedirectAreShared() {
        for (FleetNode owner : fleet.nodes()) {
            String old = "old" + fleet.nodes().indexOf(owner);
            owner.label(old, """
                    http:
                      routers:
                        %1$s: {rule: 'Host(`%1$s.example.org`)', service: noop@internal, middlewares: [moved]}
                        %1$s-app: {rule: 'Host(`%1$s-app.example.org`)', service: %1$s, middlewares: [moved]}
                      middlewares: {moved: {redirectRegex: {regex: '^https://old[^.]*', replacement: 'https://new'}}}
                      services: {%1$s: %2$s}
                    """.formatted(old, owner.service(old)));
        }

        for (FleetNode node : fleet.nodes()) {
            for (String old : List.of("old0", "old0-app", "old1", "old1-app")) {
                assertThat(fleet.client(Source.STRANGER)
                                .awaitStatus(302, node, Sites.url(old) + "x")
                                .headers())
                        .containsEntry("location", "https://new.example.org/x");
            }
        }
    }

    @Test
    @Order(4)
    void explainNamesTheRouterThatGetsAPath() {
        assertThat(explain(alder, "shop1.example.org/api/cart")).contains("from birch", "PathPrefix(`/api`)");
        assertThat(explain(birch, "shop1.example.org/about"))
                .contains("from alder")
                .doesNotContain("PathPrefix");
    }

    @Test
    @Order(5)
    void theBareDomainIsServedThoughEachNodesCatchAllNamesIt() {
        assertThat(alder.outrider().rendered()).content().contains(":catchall");
        publish(alder, "front", "Host(`example.org`)", 2);
        fleet.nodes().forEach(node -> publish(node, "rest", "Host(`example.org`) || HostRegexp(`.+`)", 1));

        for (FleetNode node : fleet.nodes()) {
            eventually(() ->
                    assertThat(Files.readString(node.outrider().rendered())).doesNotContain(":catchall"));
            eventually(() ->
                    assertThat(ask(node, "other.example.org/").container()).isEqualTo("rest"));
            eventually(() -> assertThat(ask(node, "example.org/").container()).isEqualTo("front"));
        }
    }

    @Test
    @Order(6)
    void explainNamesTheCatchAllWhereItOutranksALabel() {
        assertThat(ask(birch, "shop2.example.org/").container()).isEqualTo("rest");

        // For the first seconds, explain only names the router. Then the node has seen that it stays in the way.
        eventually(() -> assertThat(explain(birch, "shop2.example.org/"))
                .contains("the router rest@file comes first", "a priority above 1"));
        assertThat(explain(birch, "example.org/")).contains("from alder");
    }

    private static void eachPathHasItsContainer() {
        for (FleetNode node : fleet.nodes()) {
            for (int pair = 0; pair < PAIRS.size(); pair++) {
                String host = "shop" + pair + ".example.org";
                assertThat(List.of(
                                ask(node, host + "/").container(),
                                ask(node, host + "/api/cart").container()))
                        .as("priorities %s at %s", PAIRS.get(pair), node)
                        .containsExactly("pages" + pair, "api" + pair);
            }
        }
    }

    private static void publish(FleetNode node, String name, String rule, int priority) {
        node.label(name, """
                http:
                  routers: {%1$s: {rule: '%2$s', priority: %3$d, service: %1$s, entryPoints: [websecure]}}
                  services: {%1$s: %4$s}
                """.formatted(name, rule, priority, node.service(name)));
    }

    private static String host(String site) {
        return "Host(`" + site + ".example.org`)";
    }

    private static String api(String site) {
        return host(site) + " && PathPrefix(`/api`)";
    }

    private static ClientResponse ask(FleetNode node, String place) {
        return fleet.client(Source.STRANGER).ask(node, "https://" + place);
    }

    private static String explain(FleetNode node, String place) {
        return node.outrider().run("explain", place).text();
    }
}
