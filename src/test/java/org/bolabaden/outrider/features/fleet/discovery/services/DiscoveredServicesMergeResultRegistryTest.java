package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.ADMIN;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.API;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.SHOP;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.kept;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node1;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node2;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node3;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The registry that node1 runs: the services of its files, the discovered ones, and the requests that it refuses. */
class DiscoveredServicesMergeResultRegistryTest {
    private static final NodeRoute PAGES = label("pages", WHOLE, 10);
    private static final String WRITTEN = """
            http: {wiki: {hosts: [wiki.example.org], backends: ["node1:8081"]}}
            tcp: {mqtt: {port: 1883, backends: ["node1:11883"]}}
            """;

    @TempDir
    Path directory;

    private DiscoveredServicesMergeResult shared(String services, Report... reports) throws ConfigurationException {
        return SharedServicesFixture.state(directory, services, reports).shared();
    }

    private List<HopConfig.Closed> closed(String services, Report... reports) throws ConfigurationException {
        return shared(services, reports).registry().hopConfig().closed();
    }

    private String version(Report... reports) throws ConfigurationException {
        return shared("", reports).registry().version();
    }

    @Test
    void theRegistryOfTheFilesRunsUnchangedWhileNothingIsDiscovered() throws Exception {
        ConfigWithDiscoveredServices discovered = SharedServicesFixture.state(directory, WRITTEN, node1(), node2());

        assertThat(discovered.shared().registry())
                .isEqualTo(discovered.configured().registry());
    }

    @Test
    void discoveredServicesStandBetweenTheHttpAndTheTcpServicesOfTheFiles() throws Exception {
        assertThat(shared(WRITTEN, node2(PAGES)).registry().services().keySet())
                .extracting(ServiceName::value)
                .containsExactly("wiki", SHOP, "mqtt");
    }

    @Test
    void theVersionChangesWithAnyServiceAndWithTheRefusedRequests() throws Exception {
        NodeRoute wiki = TestRoutes.route("wiki.example.org");
        String before = version(node2(PAGES, wiki));

        assertThat(version(node2(PAGES, wiki))).isEqualTo(before);
        assertThat(version(node2(wiki), node3(PAGES))).isNotEqualTo(before);
        assertThat(version(node2(PAGES, wiki), node3().keeping(kept(ADMIN, 50))))
                .isNotEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"30, 50", "50, 30"})
    void aPathThatTwoNodesKeepIsRefusedOnceAtTheHigherPriority(int second, int third) throws Exception {
        assertThat(closed("", node1(PAGES), node2().keeping(kept(ADMIN, second)), node3().keeping(kept(ADMIN, third))))
                .containsExactly(new HopConfig.Closed(new ClaimedHost(SHOP), ADMIN, EntryPointScheme.HTTPS, 49));
    }

    @Test
    void aRouterLocalOnlyClosesNothingOfAHostThatServicesYamlGivesBackends() throws Exception {
        Report there = node2().keeping(kept(ADMIN, 50));

        assertThat(closed("", there)).hasSize(1);
        assertThat(closed("http: {shop.example.org: {backends: ['node1:8081']}}", there))
                .isEmpty();
    }

    /** Traefik prefers any HTTPS router for a name, also a refusing one, to its TCP router. */
    @Test
    void aNameOfThisNodesTcpRouterIsRefusedOverPlainHttpAlone() throws Exception {
        Report there = node2().keeping(kept(ADMIN, 50), kept(ADMIN, 50, EntryPointScheme.HTTP));

        assertThat(closed("", node1().withTcpRouter(), there))
                .extracting(HopConfig.Closed::scheme)
                .containsExactly(EntryPointScheme.HTTP);
    }

    @Test
    void aTcpRouterKeepsItsNameAndTheOtherNodesRouteIsReported() throws Exception {
        DiscoveredServicesMergeResult shared = shared("", node1().withTcpRouter(), node2(PAGES));

        assertThat(shared.registry().services()).isEmpty();
        assertThat(shared.unserved()).singleElement().satisfies(unserved -> {
            assertThat(unserved.node()).isEqualTo(OTHER);
            assertThat(unserved.reason()).contains("a TCP router of this node");
        });
    }

    @Test
    void aNodeThatServicesYamlLeavesOutDoesNotChangeTheOwnersRoute() throws Exception {
        String owned = "http: {shop.example.org: {nodes: [node2]}}";

        assertThat(shared(owned, node2(PAGES), node3(label("api", API, 9)))
                        .registry()
                        .services())
                .hasSize(1)
                .isEqualTo(shared(owned, node2(PAGES), node3()).registry().services());
    }
}
