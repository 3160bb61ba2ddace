package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The services that labels of two nodes bring. */
class DiscoveredServicesMergeResultTest {
    private static final String SHOP = "shop.example.org";

    @TempDir
    Path directory;

    /** The only service, as a node has it. */
    private Service on(String node, Map<NodeName, NodeRoutes> words) throws IOException, ConfigurationException {
        return on(node, words, Map.of(), "");
    }

    private Service on(
            String node, Map<NodeName, NodeRoutes> words, Map<String, RouteContainer> containers, String http)
            throws IOException, ConfigurationException {
        Files.writeString(directory.resolve("watcher.yaml"), "node: " + node + "\ndiscovery: {}\n");
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\nnodes: {node_1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}\n" + http);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        Map<NodeName, NodeRoutes> all = new HashMap<>(words);
        all.putIfAbsent(TestRoutes.OTHER, at("10.8.0.2"));
        return SharedServicesFixture.shared(
                        settings,
                        configDirectory.registry(settings),
                        SharedServicesFixture.byHeaders(all, containers),
                        NOW)
                .registry()
                .services()
                .values()
                .iterator()
                .next();
    }

    @Test
    void aNodeWithAnUnderscoreIsReachedLikeAnyOther() throws Exception {
        Service shop = on("node2", Map.of(new NodeName("node_1"), at("node_1", route(SHOP))));

        assertThat(shop.backends())
                .singleElement()
                .satisfies(backend -> assertThat(backend.address()).hasToString("node_1:443"));
    }

    /**
     * A router with priority 1 answers for a host that no node serves. A shared route must not lose to it or tie with
     * it.
     */
    @Test
    void aLabelOfTheLowestPriorityIsServedByTheOthersToo() throws Exception {
        Map<NodeName, NodeRoutes> words =
                Map.of(new NodeName("node_1"), at("10.8.0.1", TestRoutes.ranking(route(SHOP), 1)));

        assertThat(on("node2", words).route().orElseThrow().routers().getFirst().priority())
                .isEqualTo(2);
        assertThat(on("node_1", words)
                        .route()
                        .orElseThrow()
                        .routers()
                        .getFirst()
                        .priority())
                .isEqualTo(-1);
    }

    @Test
    void servicesYamlSaysHowANameOfLabelsIsCheckedAndBalanced() throws Exception {
        Service shop = on(
                "node2",
                Map.of(new NodeName("node_1"), at("10.8.0.1", route(SHOP))),
                Map.of(),
                "http: {shop.example.org: {check: {path: /healthz, interval: 5s}, balance: leastconn}}");

        assertThat(shop.balance()).isEqualTo(BalanceAlgorithm.LEASTCONN);
        assertThat(shop.backends()).singleElement().satisfies(backend -> {
            HealthCheckDefinition.Http check = (HealthCheckDefinition.Http) backend.check();
            assertThat(check.request().path()).isEqualTo("/healthz");
            assertThat(check.request().headers()).containsEntry(HopHeaders.HEADER, HopHeaders.LAST);
            assertThat(check.expect().status()).isEqualTo(HttpStatusRanges.DEFAULT);
            assertThat(check.schedule().interval()).hasSeconds(5);
        });
    }

    @Test
    void servicesYamlSaysWhoseANameIsThatTwoApplicationsHave() throws Exception {
        NodeName first = new NodeName("node_1");
        NodeName second = new NodeName("node2");
        Map<NodeName, NodeRoutes> words = Map.of(
                first, at("10.8.0.1", route(SHOP)),
                second, at("10.8.0.2", route(SHOP, "Host(`" + SHOP + "`)", "other", 3000, NOW)));
        String both = "http: {shop.example.org: {nodes: [node_1, node2]}}";

        assertThat(on("node2", words).backends()).extracting(Backend::node).containsExactly(first);
        assertThat(on("node2", words).route().orElseThrow().apart()).containsExactly(second);
        assertThat(on("node2", words, Map.of(), both).backends()).hasSize(2);
        assertThat(on("node2", words, Map.of(), "http: {shop.example.org: {nodes: [node2]}}")
                        .backends())
                .extracting(Backend::node)
                .containsExactly(second);
    }

    /** A login answers for a dead one. */
    @Test
    void aContainerWithAWrittenCheckBehindALoginIsAskedItselfByItsOwnNode() throws Exception {
        Map<NodeName, NodeRoutes> words = Map.of(new NodeName("node_1"), at("10.8.0.1", route(SHOP)));
        Map<String, RouteContainer> containers = Map.of(
                SHOP + " app@docker",
                new RouteContainer(
                        RouteContainer.Kind.SERVERS,
                        List.of(new Endpoint("172.18.0.5", 8080)),
                        true,
                        false,
                        "",
                        false,
                        false,
                        List.of()));
        String written = "discovery: {}\nhttp: {" + SHOP + ": {check: {path: /healthz}}}";

        assertThat(on("node_1", words, containers, written).backends())
                .singleElement()
                .satisfies(backend -> assertThat(((HealthCheckDefinition.Several) backend.check()).parts())
                        .last()
                        .satisfies(itself -> assertThat(itself.common().of(backend.address()))
                                .hasToString("172.18.0.5:8080")));
        assertThat(on("node2", words, containers, written).backends())
                .singleElement()
                .satisfies(backend -> assertThat(backend.check()).isInstanceOf(HealthCheckDefinition.Http.class));
    }
}
