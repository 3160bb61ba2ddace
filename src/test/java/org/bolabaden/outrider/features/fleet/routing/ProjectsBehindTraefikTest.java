package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.docker.ListedContainer;
import org.bolabaden.outrider.features.fleet.docker.RefusedContainers;
import org.bolabaden.outrider.features.fleet.docker.SimulatedDocker;
import org.bolabaden.outrider.features.fleet.holders.HolderAdmission;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.features.fleet.routing.services.ContainerAdmission;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of a node's projects with one router its Traefik gets to see, and what the node tells its peers of them. */
class ProjectsBehindTraefikTest {
    private static final String RULE = "Host(`shop.example.org`)";
    private static final String UNLABELLED = "";

    private final ArrayNode docker = JsonTrees.array();
    private DecidingNode node;
    private RoutingDecision decision;
    private TraefikConfig traefik;
    private Instant now = TestRoutes.NOW;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = new DecidingNode(TestRoutes.HERE, directory, now).hears(LocalRoutingReport.NONE);
        decideWith("other@docker", "other@docker", "Host(`other.example.org`)");
    }

    private ObjectNode up(String project, String copies) {
        ObjectNode container = docker.insertObject(0).put("Id", project).put("State", "running");
        container.putArray("Names").add("/" + project);
        ObjectNode labels = container
                .putObject("Labels")
                .put("com.docker.compose.project", project)
                .put("traefik.enable", "true")
                .put("traefik.http.routers.shop.rule", RULE)
                .put("traefik.http.services.shop.loadbalancer.server.port", "80");
        if (!copies.equals(UNLABELLED)) {
            labels.put("outrider.copies", copies);
        }
        return container;
    }

    private void decide() throws IOException {
        decideWith("shop@docker", "shop@docker", RULE);
    }

    private void decideWith(String router, String service, String rule) throws IOException {
        traefik = traefik(router, service, rule);
        decision = node.lists(docker.toString()).reads(traefik).decides(now);
    }

    private static TraefikConfig traefik(String router, String service, String rule) {
        return Configs.api(
                "- {name: websecure, address: ':443', http: {tls: {}}}",
                "- {name: %s, rule: '%s', entryPoints: [websecure], tls: {}, service: %s}"
                        .formatted(router, rule, service),
                "[{name: %s, loadBalancer: {servers: [{url: 'http://172.18.0.2:80'}]}}]".formatted(service),
                "[]");
    }

    /** Judges Docker's present list by the last decision. */
    private List<String> served() {
        DiscoveryRoutingResult result = decision.discovered().orElseThrow();
        List<ListedContainer> listed = SimulatedDocker.forTraefik(docker);
        RefusedContainers refused = new ContainerAdmission()
                .judge(
                        listed,
                        new ContainerAdmission.Known(
                                new HolderAdmission(
                                        decision.previous().holders.step().orElseThrow(),
                                        decision.previous().holders.holders()),
                                traefik,
                                result.containers(),
                                result.input().configured().registry()));
        return listed.stream()
                .filter(container -> container.runs() && !refused.has(container))
                .map(ListedContainer::name)
                .toList();
    }

    private CopyPolicy told() {
        return decision.report().routes().orElseThrow().routes().stream()
                .filter(route -> route.rule().equals(RULE))
                .map(NodeRoute::copyPolicy)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "pool, ''", "'', pool", "one-at-a-time, one-at-a-time"})
    void ofTwoProjectsThatStartTogetherOnlyTheOlderIsEverServed(String older, String newer) throws IOException {
        up("shop", older);
        up("copy", newer);
        assertThat(served()).containsExactly("shop");

        decide();

        assertThat(served()).containsExactly("shop");
        assertThat(SimulatedDecisions.causes(decision, now))
                .anyMatch(cause -> cause.why().contains("own Traefik still sends clients to both"));
    }

    @Test
    void twoProjectsThatSayPoolShareAtOnce() throws IOException {
        up("blue", "pool");
        decide();
        up("green", "pool");

        assertThat(served()).containsExactly("blue", "green");
        decide();
        assertThat(served()).containsExactly("blue", "green");
    }

    @Test
    void theSuccessorOfARemovedProjectIsServedBeforeAnyDecisionOnIt() throws IOException {
        up("shop", UNLABELLED);
        decide();
        docker.removeAll();
        decide();

        up("store", UNLABELLED);

        assertThat(served()).containsExactly("store");
    }

    @Test
    void aProjectThatRanBesideARemovedOneIsNotServedWhenItIsRecreated() throws IOException {
        up("shop", UNLABELLED);
        up("copy", UNLABELLED);
        decide();
        docker.removeAll();
        decide();

        up("copy", UNLABELLED);

        assertThat(served()).isEmpty();
        decide();
        assertThat(served()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"com.docker.compose.oneoff, True", "com.docker.compose.hook, pre_start"})
    void aContainerThatIsMeantToEndKeepsNoName(String label, String value) throws IOException {
        up("shop", UNLABELLED);
        decide();
        docker.removeAll();
        up("shop", UNLABELLED)
                .put("State", "exited")
                .withObjectProperty("Labels")
                .put(label, value);
        decide();

        up("store", UNLABELLED);

        assertThat(served()).containsExactly("store");
    }

    @Test
    void aStoppedCopyStaysInItsPoolWhileTraefikHasItsRouterButItsSuccessorWithoutALabelDoesNot() throws IOException {
        ObjectNode copy = up("shop", "pool");
        decide();
        copy.put("State", "exited");
        decide();
        now = now.plusSeconds(60);
        decide();
        assertThat(told()).isEqualTo(CopyPolicy.POOL);

        docker.removeAll();
        up("shop", UNLABELLED);
        decide();
        assertThat(told()).isEqualTo(CopyPolicy.ONE_PROJECT);
    }

    @ParameterizedTest
    @CsvSource({
        "shop@file, shop@file, UNSAID",
        "shop@file, shop@docker, ONE_PROJECT",
        "shop@docker, shop@file, ONE_PROJECT"
    })
    void aRouterHasAHolderIfAContainerMayBeBehindIt(String router, String service, CopyPolicy expected)
            throws IOException {
        decideWith(router, service, RULE);

        assertThat(told()).isEqualTo(expected);
    }

    @Test
    void aRedirectHasNoHolder() throws IOException {
        decision = node.reads(Configs.api(
                        "- {name: websecure, address: ':443', http: {tls: {}}}",
                        "- {name: www@docker, rule: '%s', entryPoints: [websecure], tls: {}, service: noop@internal, middlewares: [moved]}"
                                .formatted(RULE),
                        "[{name: noop@internal}]",
                        "[{name: moved@docker, redirectRegex: {regex: '.*', replacement: 'https://example.org/'}}]"))
                .decides(now);

        assertThat(told()).isEqualTo(CopyPolicy.UNSAID);
    }

    /** 0.8.0 says nothing of a container without a mount, and has no record of its name. */
    @Test
    void anOlderApplicationOnANodeOfTheLastReleaseKeepsItsNameThroughThatNodesUpgrade(@TempDir Path directory)
            throws Exception {
        DecidingNode peer = new DecidingNode(TestRoutes.OTHER, directory, now).lists("[]");
        LocalRoutingReport upgraded = peer.reads(traefik("blog@docker", "blog@docker", RULE))
                .decides(now)
                .report();
        NodeRoutes routes = upgraded.routes().orElseThrow();
        node.hears(new LocalRoutingReport(
                Optional.of(routes.withRoutes(List.of(routes.routes().getFirst().with(CopyPolicy.UNSAID)))),
                List.of(),
                upgraded.gone(),
                HolderReport.EMPTY,
                Optional.empty()));
        decideWith("other@docker", "other@docker", "Host(`other.example.org`)");
        now = now.plusSeconds(60);
        up("shop", UNLABELLED);
        decide();

        node.hears(upgraded);
        decide();

        assertThat(served()).isEmpty();
    }

    /** The files are those of 0.8.0, whose holder had a volume and whose peer noted an empty one. */
    @Test
    void aHolderThatWasStoredWithItsDataKeepsItsNameFromAnOlderProject(@TempDir Path state) throws IOException {
        Files.writeString(state.resolve("labels.json"), """
            {"copies": {"router shop@docker": "own-data", "service shop@docker": "own-data"}}\
            """);
        Files.writeString(state.resolve("holders.json"), """
            {"knowledge": "informed", "holders": {"places": [{
              "place": {"kind": "route", "host": "shop.example.org", "detail": "%1$s"}, "term": 1, "revision": 1,
              "holder": {"node": "node1", "name": "shop@docker", "project": "shop"},
              "copies": "own-data", "standing": "holds", "waiting": [], "service": "", "container": "shop",
              "data": [{"kind": "volume", "source": "shop_data", "path": "/data", "made_empty": "2027-01-02T10:57:39Z"}],
              "turn": "node1", "turns": 0}],
              "ranks": [], "addresses": {"node1": "10.8.0.1", "node2": "10.8.0.2"}, "states": [],
              "notes": [{"kind": "empty", "place": {"kind": "route", "host": "shop.example.org", "detail": "%1$s"},
                "copy": {"node": "node2", "name": "shop@docker", "project": "shop"}}]}}\
            """.formatted(
                        ClaimedPlace.route("shop.example.org", RULE).detail()));
        List<Event> events = new ArrayList<>();
        node.restarted(new RoutingStateStore(state, events::add).last(), now).hears(LocalRoutingReport.NONE);
        up("copy", UNLABELLED);
        up("shop", UNLABELLED);

        decide();

        assertThat(events).isEmpty();
        assertThat(served()).containsExactly("shop");
        assertThat(RouteJson.write(decision.report()
                                .routes()
                                .orElseThrow()
                                .routes()
                                .getFirst())
                        .toString())
                .as("the word by which 0.8.0 refuses second copies")
                .contains("\"copies\":\"own-data\"");
    }
}
