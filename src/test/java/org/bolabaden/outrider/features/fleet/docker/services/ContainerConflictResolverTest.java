package org.bolabaden.outrider.features.fleet.docker.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.ContainerListParser;
import org.bolabaden.outrider.features.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;
import org.junit.jupiter.api.Test;

/** Compose projects whose containers have the same name, or want the same port. */
class ContainerConflictResolverTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<NodeName, List<PublishedPortService>> published = new TreeMap<>();
    private final AbsentNodes nodes = AbsentNodes.ALL_ALIVE;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private static String db(String project, String label, int published) {
        return """
                {"Names": ["/%1$s-db-1"], "Ports": [{"PrivatePort": 5432, "PublicPort": %3$d}],
                 "Labels": {"com.docker.compose.project": "%1$s", "com.docker.compose.service": "db", "outrider.tcp": "%2$s"}}
                """.formatted(project, label, published);
    }

    /** A minute later that node's Docker lists these containers, and the node tells the others. */
    private void runs(String node, String... containers) throws IOException {
        now = now.plusSeconds(60);
        NodeName name = new NodeName(node);
        ArrayNode reported = JSON.createArrayNode();
        PublishedServicesJson.write(
                SimulatedDecisions.shared(
                        published.getOrDefault(name, List.of()),
                        OutriderLabels.read(ContainerListParser.read(
                                JSON.readTree(Stream.of(containers).collect(Collectors.joining(",", "[", "]"))))),
                        now),
                reported);
        published.put(name, PublishedServicesJson.read(reported));
    }

    private List<String> services() {
        return new ContainerServiceRegistrar(
                        Registry.EMPTY, new NodeName("node3"), Registry.EMPTY.nodes(), Set.of(), Set.of())
                .with(Contests.of(Registry.EMPTY, published, nodes)).services().values().stream()
                        .map(service -> service.port().orElseThrow() + " " + service.backends())
                        .toList();
    }

    @Test
    void twoProjectsWithADbAtTwoPortsAreTwoServicesAndTheOlderKeepsItsName() throws IOException {
        runs("node1", db("shop", "5432", 15432));
        runs("node1", db("shop", "5432", 15432), db("blog", "5433:5432", 15433));
        runs("node2", db("blog", "5433:5432", 15433));

        assertThat(services())
                .containsExactly("5433 [blog-db/node1:15433, blog-db/node2:15433]", "5432 [db/node1:15432]");
    }

    @Test
    void anotherProjectAtTheSamePortGetsNoClientAndIsToldWhy() throws IOException {
        runs("node2", db("shop", "5432", 15432));
        runs("node1", db("blog", "5432", 15432));

        assertThat(services()).containsExactly("5432 [db/node2:15432]");
        assertThat(Contests.of(Registry.EMPTY, published, nodes).refused())
                .singleElement()
                .asString()
                .contains("db of the project blog on node1", "db of the project shop on node2 already uses that port");
    }

    @Test
    void aPortThatAServiceOrAProgramHasIsACauseWhileTheContainerRuns() throws IOException {
        runs("node2", db("shop", "5432", 15432));
        runs("node1", db("blog", "5432", 15432));

        assertThat(titles(Set.of(5432))).containsExactly("db of the project blog on node1 is not served at port 5432");

        runs("node1");

        assertThat(titles(Set.of(5432))).isEmpty();
        assertThat(titles(Set.of())).containsExactly("db is not served on this node");
    }

    private List<String> titles(Set<Integer> bound) {
        return Contests.of(Registry.EMPTY, published, nodes).takenPorts(bound).stream()
                .map(taken -> taken.cause().title())
                .toList();
    }

    @Test
    void aProjectThatChangesItsPortIsServedAtOnce() throws IOException {
        runs("node1", db("store", "5432", 25432));
        assertThat(services()).containsExactly("5432 [db/node1:25432]");

        runs("node2", db("blog", "6000:5432", 15432));
        runs("node2", db("blog", "6001:5432", 15432));
        assertThat(services()).containsExactly("6001 [blog-db/node2:15432]", "5432 [db/node1:25432]");
    }

    @Test
    void aNodeOfAnEarlierReleaseStaysInThePool() throws IOException {
        published.put(
                new NodeName("node1"),
                PublishedServicesJson.read(JSON.readTree(
                        "[{\"section\": \"tcp\", \"name\": \"db\", \"port\": 5432, \"published\": 15432}]")));
        runs("node2", db("shop", "5432", 15432));

        assertThat(services()).containsExactly("5432 [db/node1:15432, db/node2:15432]");
    }
}
