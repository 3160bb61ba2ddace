package org.bolabaden.outrider.features.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code outrider explain HOST/PATH} names, among labels of two nodes and services of services.yaml. */
class RequestRouterMatcherTest {
    private static final String SHOP = "shop.example.org";
    private static final String WHOLE = "Host(`" + SHOP + "`)";
    private static final Map<NodeName, NodeRoutes> ROUTES = Map.of(
            HERE,
            at(
                    "10.8.0.1",
                    TestRoutes.route(SHOP, WHOLE, "pages", 80, NOW, 10),
                    TestRoutes.route(SHOP, WHOLE + " && PathPrefix(`/api/old`)", "old", 80, NOW, 11)),
            OTHER,
            TestRoutes.keeping(
                    at(
                            "10.8.0.2",
                            TestRoutes.route(SHOP, WHOLE + " && PathPrefix(`/api`)", "api", 80, NOW, 12),
                            TestRoutes.route(
                                    SHOP, WHOLE + " && PathPrefix(`/raw`) && Query(`v`, `1`)", "raw", 80, NOW, 20)),
                    SHOP,
                    WHOLE + " && PathPrefix(`/dashboard`)",
                    30));

    @ParameterizedTest
    @CsvSource(textBlock = """
        shop.example.org/,                   shop.example.org
        https://SHOP.example.org:443/api/x,  shop.example.org_api
        shop.example.org/api/old,            shop.example.org_api
        shop.example.org/raw?v=1,            shop.example.org_raw
        shop.example.org/raw,                shop.example.org
        shop.example.org/admin/users,        shop-admin
        blog.example.org/,                   wildcard.example.org
        shop.example.org/dashboard,          is refused here: Host(`shop.example.org`) && PathPrefix(`/dashboard`) belongs to a router that another node keeps local only
        shop.example.com/,                   nothing
        """)
    void theHighestRouterWhoseRuleTakesTheRequestIsNamed(String asked, String named, @TempDir Path directory)
            throws Exception {
        Optional<RequestDestination> taker = new RequestRouterMatcher(
                        state(directory, ROUTES), List.of(), RouteLookupRequest.of(asked))
                .destination();

        switch (taker.orElse(new RequestDestination.OtherRouter("nothing"))) {
            case RequestDestination.OfService service ->
                assertThat(service.name()).hasToString(named);
            case RequestDestination.OtherRouter router ->
                assertThat(router.description()).startsWith(named);
        }
    }

    @Test
    void aLabelOfANodeThatRedirectsPlainHttpIsNamedByItsService(@TempDir Path directory) throws Exception {
        NodeRoutes redirecting = new NodeRoutes(
                URI.create("https://10.8.0.1:443"),
                Optional.of(URI.create("http://10.8.0.1")),
                new TraefikEntryPointNames(Optional.of("websecure"), Optional.of("web"), true, true),
                List.of(TestRoutes.route(SHOP)
                        .with(EntryPointScheme.HTTP, new OwnerRouter(24, 24, "", HeaderHopRequirements.NONE))),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
        ConfigWithDiscoveredServices discovered = state(directory, Map.of(HERE, redirecting));

        assertThat(new RequestRouterMatcher(discovered, List.of(), RouteLookupRequest.of(SHOP + "/")).destination())
                .hasValue(new RequestDestination.OfService(new ServiceName(SHOP)));
    }

    private static ConfigWithDiscoveredServices state(Path directory, Map<NodeName, NodeRoutes> routesByNode)
            throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: node1\ndiscovery: {}\n");
        Files.writeString(directory.resolve("services.yaml"), """
            version: 1
            nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}
            http:
              shop-admin: {hosts: [shop.example.org], paths: [/admin], backends: ["node1:8081"]}
              "*.example.org": {backends: ["node2:8082"]}
            """);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        return SharedServicesFixture.state(
                new Configuration(settings, configDirectory.registry(settings), NOW),
                SharedServicesFixture.byHeaders(routesByNode, Map.of()));
    }
}
