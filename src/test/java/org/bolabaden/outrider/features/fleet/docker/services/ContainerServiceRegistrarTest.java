package org.bolabaden.outrider.features.fleet.docker.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.Container.Port;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From labels of Outrider's own to services. */
class ContainerServiceRegistrarTest {
    private static final NodeName ONE = new NodeName("node1");
    private static final NodeName TWO = new NodeName("node2");

    @TempDir
    Path directory;

    private static LocalPublishedServices labelled(String label, String value, Port... ports) {
        return OutriderLabels.read(List.of(new Container(
                "cache", "web-cache-1", "redis", Map.of(label, value), List.of(ports), false, Optional.empty())));
    }

    private static Port port(int inside, int published, String address) {
        return new Port(inside, published, address, false);
    }

    private org.bolabaden.outrider.core.config.Registry merged(Map<NodeName, List<PublishedPortService>> words)
            throws Exception {
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}
                tcp: {mail: {port: 25, backends: ["node1:2525"]}}
                """);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        return Contests.served(
                new ContainerServiceRegistrar(
                        configDirectory.registry(configDirectory.settings()),
                        ONE,
                        configDirectory.registry(configDirectory.settings()).nodes(),
                        Set.of(6379),
                        Set.of()),
                words);
    }

    @Test
    void theSamePortOnTwoNodesIsAPool() throws Exception {
        List<PublishedPortService> cache =
                labelled("outrider.tcp", "6379", port(6379, 16379, "")).published();

        Service service = merged(Map.of(ONE, cache, TWO, cache))
                .service(new ServiceName("cache"))
                .orElseThrow();

        assertThat(service.port()).hasValue(6379);
        assertThat(service.backends())
                .extracting(backend -> backend.address().toString())
                .containsExactly("10.8.0.1:16379", "10.8.0.2:16379");
        assertThat(service.hasLocal()).isTrue();
        assertThat(service.ownBinds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"outrider.tcp.public, true", "outrider.tcp, false"})
    void aPortIsPublicOnlyIfEveryCopySaysSo(String ownLabel, boolean open) throws Exception {
        Port port = port(6379, 16379, "");
        ArrayNode report = JsonNodeFactory.instance.arrayNode();
        PublishedServicesJson.write(
                labelled("outrider.tcp.public", "6379", port).published(), report);

        Service service = merged(Map.of(
                        ONE, labelled(ownLabel, "6379", port).published(), TWO, PublishedServicesJson.read(report)))
                .service(new ServiceName("cache"))
                .orElseThrow();

        assertThat(service.backends()).hasSize(2);
        assertThat(service.hasPublicPort()).isEqualTo(open);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1883      | 8883 | mqtt false, mqtt-8883 true
            1883,8883 | 8883 | mqtt-1883 false, mqtt-8883 true
            1883      | true | mqtt false
            """)
    void besideOutriderTcpOnlyTheNamedPortIsPublic(String privately, String publicly, String label) {
        Container broker = new Container(
                "mqtt",
                "home-mqtt-1",
                "mosquitto",
                Map.of("outrider.tcp", privately, "outrider.tcp.public", publicly),
                List.of(port(1883, 11883, ""), port(8883, 18883, "")),
                false,
                Optional.empty());

        assertThat(OutriderLabels.read(List.of(broker)).published())
                .map(published -> published.name() + " " + published.publicPort())
                .containsExactly(label.split(", "));
    }

    @Test
    void ofCopiesThatSayOneAtATimeTheOldestComesFirstAlsoInAPeersReport() throws Exception {
        Port port = port(6379, 16379, "");
        Container inTurn = new Container(
                "cache",
                "web-cache-1",
                "redis",
                Map.of("outrider.tcp", "6379", "outrider.copies", "One-at-a-time"),
                List.of(port),
                false,
                Optional.empty());
        PublishedPortService younger =
                OutriderLabels.read(List.of(inTurn)).published().getFirst().since(Instant.EPOCH.plusSeconds(60));
        ArrayNode report = JsonNodeFactory.instance.arrayNode();
        PublishedServicesJson.write(OutriderLabels.read(List.of(inTurn)).published(), report);

        Service service = merged(Map.of(ONE, List.of(younger), TWO, PublishedServicesJson.read(report)))
                .service(new ServiceName("cache"))
                .orElseThrow();

        assertThat(service.copyPolicy()).isEqualTo(CopyPolicy.ONE_AT_A_TIME);
        assertThat(service.backends()).extracting(Backend::node).containsExactly(TWO, ONE);
    }

    @ParameterizedTest
    @CsvSource({
        "this-node-only, THIS_NODE_ONLY, 0, 0",
        "one-by-one, THIS_NODE_ONLY, 0, 1",
        "own-data, THIS_NODE_ONLY, 0, 1",
        "one-at-a-time, ONE_AT_A_TIME, 1, 0",
        "pool, POOL, 1, 0"
    })
    void theWordForCopiesHoldsForAllThatAContainerServesAndAnUnknownOneKeepsItLocalOnly(
            String word, CopyPolicy meant, int published, int refused) {
        Map<String, String> labels = Map.of(
                "outrider.copies", word,
                "outrider.tcp", "6379",
                "traefik.http.routers.ui.rule", "Host(`ui.example.org`)",
                "traefik.tcp.routers.db.rule", "HostSNI(`db.example.org`)");

        LocalPublishedServices own = OutriderLabels.read(List.of(new Container(
                "cache", "cache", "redis", labels, List.of(port(6379, 16379, "")), false, Optional.empty())));

        assertThat(own.routers())
                .containsKeys("ui.example.org", "db.example.org")
                .allSatisfy((_, setting) -> assertThat(setting).isEqualTo(meant));
        assertThat(own.published()).hasSize(published);
        assertThat(own.notReached()).hasSize(refused);
    }

    /** HAProxy would refuse all of a file that has a port which another program holds. */
    @Test
    void aPortThatIsTakenOnThisNodeIsNotBoundThere() throws Exception {
        List<PublishedPortService> cache =
                labelled("outrider.tcp", "16379:6379", port(6379, 26379, "")).published();

        Service service =
                merged(Map.of(TWO, cache)).service(new ServiceName("cache")).orElseThrow();

        assertThat(service.port()).hasValue(16379);
        assertThat(service.ownBinds()).hasSize(1);
    }

    @Test
    void whatTheFileHasKeepsItsNameAndItsPort() throws Exception {
        assertThat(merged(Map.of(
                                ONE,
                                List.of(
                                        new PublishedPortService(
                                                RegistrySection.TCP, "MAIL", 26, 1026, Optional.empty()),
                                        new PublishedPortService(
                                                RegistrySection.TCP, "other", 25, 1025, Optional.empty()))))
                        .services())
                .hasSize(1);
    }

    @Test
    void aHostNameIsServedAtThePublishedPort() throws Exception {
        List<PublishedPortService> shop = labelled(
                        "outrider.http", "Shop.example.org", port(9000, 0, ""), port(80, 8080, "10.8.0.1"))
                .published();

        Service service = merged(Map.of(TWO, shop))
                .service(new ServiceName("shop.example.org"))
                .orElseThrow();

        assertThat(service.section()).isEqualTo(RegistrySection.HTTP);
        assertThat(service.backends()).singleElement().hasToString("shop.example.org/node2:8080");
    }

    @Test
    void whatNobodyReachesIsSaidWithTheRemedy() {
        assertThat(labelled("outrider.tcp", "6379", port(6379, 6379, "")).notReached())
                .singleElement()
                .satisfies(notReached -> assertThat(notReached.reason()).contains("expected another published port"));
        assertThat(labelled("outrider.tcp", "6379", port(6379, 16379, "127.0.0.1"))
                        .notReached())
                .hasSize(1);
        assertThat(labelled("outrider.tcp", "redis", port(6379, 16379, "")).notReached())
                .hasSize(1);
        assertThat(labelled("outrider.http", "shop", port(80, 8080, "")).notReached())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"5432, 0, '', 15432", "5432, 15432, 127.0.0.1, 15432", "5432, 5432, '', 15432", "27017, 0, '', 17017"})
    void aPortThatTheNodesCannotUseGetsTheLineThatPublishesIt(
            int inside, int published, String address, int suggested) {
        assertThat(labelled("outrider.tcp", String.valueOf(inside), port(inside, published, address))
                        .notReached())
                .singleElement()
                .satisfies(notReached -> assertThat(notReached
                                .fault(ONE, Optional.of("10.8.0.1"))
                                .fault()
                                .next())
                        .contains("ports: [\"10.8.0.1:%d:%d\"]".formatted(suggested, inside)));
    }

    @Test
    void aContainerBetweenTwoRestartsIsNotBlamedForItsMissingPort() {
        Container restarting = new Container(
                "db",
                "db",
                "postgres",
                Map.of("outrider.tcp", "5432"),
                List.of(),
                false,
                Optional.empty(),
                Optional.empty(),
                Container.Health.RESTARTING);

        assertThat(OutriderLabels.read(List.of(restarting)).notReached()).isEmpty();
    }

    @Test
    void aContainerMayStayItsNodesOwn() {
        LocalPublishedServices own = OutriderLabels.read(List.of(new Container(
                "dozzle",
                "dozzle",
                "dozzle",
                Map.of(
                        "outrider.enable", "false",
                        "outrider.tcp", "80",
                        "traefik.http.routers.dozzle.rule", "Host(`dozzle.example.org`)"),
                List.of(port(80, 8080, "")),
                false,
                Optional.empty())));

        assertThat(own.published()).isEmpty();
        assertThat(Contests.withheld(own)).containsExactly("dozzle.example.org");
    }

    @Test
    void aContainerWithTraefiksDefaultRuleIsWithheldByTheNameOfItsRouter() {
        assertThat(withheld(Map.of("com.docker.compose.project", "my_stack"))).containsExactly("logs-my-stack@docker");
        assertThat(withheld(Map.of("traefik.http.routers.viewer.middlewares", "login@file")))
                .containsExactly("viewer@docker");
    }

    private static Set<String> withheld(Map<String, String> others) {
        Map<String, String> labels = new HashMap<>(others);
        labels.put("outrider.enable", "false");
        return Contests.withheld(OutriderLabels.read(
                List.of(new Container("logs", "logs", "logs", labels, List.of(), false, Optional.empty()))));
    }

    @Test
    void everyHostOfARuleInTheSyntaxOfTraefik2IsWithheld() {
        Map<String, String> labels = Map.of(
                "outrider.enable", "false", "traefik.http.routers.logs.rule", "Host(`a.example.org`, `b.example.org`)");

        LocalPublishedServices own = OutriderLabels.read(
                List.of(new Container("logs", "logs", "logs", labels, List.of(), false, Optional.empty())));

        assertThat(Contests.withheld(own)).containsExactlyInAnyOrder("a.example.org", "b.example.org");
    }
}
