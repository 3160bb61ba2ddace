package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.entryPoint;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.telling;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** By which hop node1 passes routes on to their owners, and which it refuses. */
class HopChoicesTest {
    private static final String SHOP = "shop.example.org";
    private static final String NODES = "10.8.0.0/24";
    private static final HeaderHopRequirements PLUGIN =
            HeaderHopRequirements.of(HeaderHopRequirements.Level.ADDRESS, "bans@file is a plugin", false);

    @TempDir
    Path directory;

    private final Map<NodeName, NodeRoutes> routesByNode =
            new TreeMap<>(Map.of(TestRoutes.HERE, telling(at("10.8.0.1"), true, entryPoint())));
    private final Map<NodeEntryPoint, HopProbeResult> proofs = new HashMap<>();
    private final Set<NodeEntryPoint> through = new HashSet<>();

    private static NodeEntryPoint https(int node) {
        return new NodeEntryPoint(new NodeName("node" + node), EntryPointScheme.HTTPS);
    }

    private void has(int node, NodeRoute... routes) {
        TraefikCapabilities.OfEntryPoint trusting =
                new TraefikCapabilities.OfEntryPoint(List.of(NODES), List.of(NODES), List.of(), List.of(), "", false);
        routesByNode.put(https(node).node(), telling(at("10.8.0." + node, routes), true, trusting));
    }

    private void lacksHaproxy(TraefikCapabilities.OfEntryPoint entryPoint) {
        routesByNode.put(TestRoutes.HERE, telling(at("10.8.0.1"), false, entryPoint));
    }

    private void proven(int node, boolean entryPoint, boolean asNode, boolean carries) {
        proofs.put(https(node), new HopProbeResult(new Endpoint("10.8.0." + node, 443), entryPoint, asNode, carries));
        if (carries) {
            through.add(https(node));
        }
    }

    private DiscoveredServicesMergeResult shared() throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: node1\ndiscovery: {}\n");
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\nnodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}, node3: {address: 10.8.0.3}}\n");
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        List<InetAddress> second = List.of(InetAddress.ofLiteral("10.8.0.2"));
        HopProbeSnapshot snapshot =
                new HopProbeSnapshot("k", Map.of("node2", second, "NODE2", second), proofs, "", through, Map.of());
        return SharedServicesFixture.shared(
                configDirectory.settings(),
                configDirectory.registry(configDirectory.settings()),
                new DiscoveredServicesMergeResult.Input(routesByNode, Map.of(), snapshot, "", AbsentNodes.ALL_ALIVE),
                TestRoutes.NOW);
    }

    private HopRouterSettings variant() throws Exception {
        return shared().registry()
                .service(new ServiceName(SHOP))
                .flatMap(Service::route)
                .orElseThrow()
                .routers()
                .getFirst();
    }

    private void isRefused(String... reason) throws Exception {
        assertThat(shared().registry().services()).isEmpty();
        assertThat(shared().registry().hopConfig().closed())
                .extracting(one -> one.host().text())
                .containsExactly(SHOP);
        assertThat(shared().unserved())
                .singleElement()
                .satisfies(one -> assertThat(one.reason()).contains(reason));
    }

    @Test
    void aRouteIsRefusedUntilTheHopIsProvenToItsEnd() throws Exception {
        has(2, route(SHOP));
        proven(2, true, true, false);
        isRefused("node2 does not accept the PROXY protocol");

        proven(2, true, true, true);
        through.clear();
        isRefused("not passed a probe yet");
        assertThat(shared().registry().hopConfig().listener()).isPresent();

        through.add(https(2));
        assertThat(variant().hopKind()).isEqualTo(HopRouterSettings.HopKind.PROXY);
    }

    @Test
    void aProofHoldsNeitherForAnotherAddressNorAfterTheOwnerHasDroppedItsLine() throws Exception {
        has(2, route(SHOP));
        proven(2, true, true, true);
        proofs.put(https(2), new HopProbeResult(new Endpoint("10.8.0.9", 443), true, true, true));
        isRefused("has not answered a probe yet");

        proven(2, true, true, true);
        routesByNode.put(TestRoutes.OTHER, telling(at("10.8.0.2", route(SHOP)), true, entryPoint()));
        isRefused("--entryPoints.websecure.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2,10.8.0.3");
        assertThat(shared().registry().hopConfig().listener()).isEmpty();
    }

    @Test
    void copiesAreAPoolAndStayOneWhileOneOfThemRestarts() throws Exception {
        has(2, route(SHOP));
        has(3, route(SHOP));
        proven(2, true, true, true);
        proven(3, true, true, true);
        assertThat(variant().hopKind()).isEqualTo(HopRouterSettings.HopKind.PROXY_POOL);

        has(2, route(SHOP).gone(TestRoutes.NOW));
        assertThat(variant().hopKind()).isEqualTo(HopRouterSettings.HopKind.PROXY_POOL);
        assertThat(variant().edges()).containsOnlyKeys(https(3).node());
    }

    @Test
    void aCopyThatTakesNoProxyIsLeftOut() throws Exception {
        has(2, route(SHOP));
        has(3, route(SHOP));
        proven(2, true, true, true);
        proven(3, true, true, false);

        assertThat(variant().hopKind()).isEqualTo(HopRouterSettings.HopKind.PROXY_POOL);
        assertThat(variant().edges()).containsOnlyKeys(TestRoutes.OTHER);
    }

    @Test
    void onlyTheProxyHopServesARouteThatNeedsTheAddress() throws Exception {
        has(2, TestRoutes.needing(route(SHOP), PLUGIN));
        proven(2, true, true, true);
        assertThat(variant().hopKind()).isEqualTo(HopRouterSettings.HopKind.PROXY);

        lacksHaproxy(entryPoint());

        isRefused("bans@file", "give this node a HAProxy", "discovery.harmless");
    }

    @Test
    void byHeadersAnAccessControlOfTheOwnersEntryPointHasToStandAtThisNodeToo() throws Exception {
        has(2, TestRoutes.needing(route(SHOP), HeaderHopRequirements.repeating("ab12", "bans@file is a plugin")));
        proven(2, true, true, false);
        lacksHaproxy(entryPoint());
        isRefused("does not have the same");

        lacksHaproxy(new TraefikCapabilities.OfEntryPoint(List.of(), List.of(), List.of("ab12"), List.of(), "", false));
        assertThat(variant().hopKind()).isEqualTo(HopRouterSettings.HopKind.HEADERS);
    }

    @Test
    void noRequestIsSentToAnotherEntryPointThanThatForClients() throws Exception {
        has(2, route(SHOP));
        lacksHaproxy(entryPoint());
        proven(2, false, false, false);
        isRefused("does not lead to the entry point websecure");

        proven(2, true, true, false);
        assertThat(variant().hopKind()).isEqualTo(HopRouterSettings.HopKind.HEADERS);
    }

    @Test
    void requestsForARouterThatStaysLocalOnlyDoNotFallToAnotherNodesContainer() throws Exception {
        String api = "Host(`" + SHOP + "`) && PathPrefix(`/api`)";
        has(2, route(SHOP));
        proven(2, true, true, true);
        proven(3, true, true, true);
        routesByNode.computeIfPresent(
                TestRoutes.OTHER, (_, routes) -> TestRoutes.keeping(routes, SHOP, api, api.length()));
        assertThat(shared().registry().hopConfig().closed())
                .as("the owner gets all of the host")
                .isEmpty();

        routesByNode.put(TestRoutes.OTHER, TestRoutes.keeping(at("10.8.0.2"), SHOP, api, api.length()));
        has(3, route(SHOP));
        assertThat(shared().registry().hopConfig().closed()).singleElement().satisfies(closed -> {
            assertThat(closed.rule()).isEqualTo(api);
            assertThat(closed.priority()).isGreaterThan(TestRoutes.priority(route(SHOP)));
        });
    }

    @Test
    void anotherApplicationWithTheSameRuleAndAHigherPriorityGetsTheRequestsAsOnOneHost() throws Exception {
        String rule = "Host(`" + SHOP + "`)";
        routesByNode.put(
                TestRoutes.HERE, telling(at("10.8.0.1", TestRoutes.ranking(route(SHOP), 100)), true, entryPoint()));
        has(2, route(SHOP, rule, "guarded", 80, TestRoutes.NOW, 101));
        proven(2, true, true, true);

        assertThat(shared().registry().services().values())
                .filteredOn(service -> !service.hasLocal())
                .singleElement()
                .satisfies(service -> assertThat(service.route()
                                .orElseThrow()
                                .routers()
                                .getFirst()
                                .priority())
                        .isEqualTo(101));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "[::1]", "10.8.0.1", "10.8.0.3", "192.168.1.1", "0.0.0.0"})
    void aPeerThatNamesAnEdgeWhichIsNotItsOwnGetsNoClients(String edge) throws Exception {
        routesByNode.put(TestRoutes.OTHER, telling(at(edge, route(SHOP)), true, entryPoint(NODES)));

        assertThat(shared().registry().services()).isEmpty();
        assertThat(shared().unserved()).as("its routes do not even count").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.8.0.2", "node2", "NODE2"})
    void aPeerIsReachedAtItsAddressOrByItsName(String edge) throws Exception {
        routesByNode.put(TestRoutes.OTHER, telling(at(edge, route(SHOP)), true, entryPoint(NODES)));
        proven(2, true, true, true);

        assertThat(variant().edges()).containsOnlyKeys(TestRoutes.OTHER);
    }
}
