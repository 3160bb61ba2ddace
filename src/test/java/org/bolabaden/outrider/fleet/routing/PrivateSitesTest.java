package org.bolabaden.outrider.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.PrivateClients;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.AddressRange;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.bolabaden.outrider.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.support.cause.ClosedByDefault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** node1 decides about the sites of node2. Both have private addresses, so a node is public only if it says so. */
class PrivateSitesTest {
    private static final Instant NOW = TestRoutes.NOW;
    private static final String DISCOVERY = "discovery: {docker: /run/docker.sock}\n";
    private static final String PUBLIC = "public: true\n";
    private static final String NODES = "nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}\n";
    private static final String SHOP = "http: {shop.example.org: {backends: ['node2:80']}}";

    @TempDir
    private Path directory;

    private DecidingNode node(NodeName name, String watcher, String services) throws Exception {
        return new DecidingNode(name, Files.createDirectories(directory.resolve(name.value())), NOW)
                .reconfigured(watcher, NODES + services, NOW);
    }

    private RoutingDecision decided(String here, String there, String services) throws Exception {
        return node(TestRoutes.HERE, here, services)
                .hears(node(TestRoutes.OTHER, there, services).decides(NOW).report())
                .decides(NOW);
    }

    private static Service only(RoutingDecision decision) {
        return decision.running().registry().services().values().iterator().next();
    }

    private static List<String> allowed(RoutingDecision decision) {
        return only(decision).site().access().admitted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", DISCOVERY})
    void aPublicNodeGivesAPrivateNodesBackendOnlyToPrivateClientsAndSaysSo(String watcher) throws Exception {
        RoutingDecision decision = decided(watcher + PUBLIC, watcher, SHOP);

        assertThat(allowed(decision)).isEqualTo(AddressRange.PRIVATE);
        assertThat(decision.closed())
                .singleElement()
                .extracting(ClosedByDefault::line)
                .asString()
                .contains("shop.example.org on node2", "'public: true'");
    }

    @Test
    void privateNodesShareWithEachOther() throws Exception {
        RoutingDecision decision = decided(DISCOVERY, DISCOVERY, SHOP);

        assertThat(allowed(decision)).isEmpty();
        assertThat(decision.closed()).isEmpty();
    }

    @Test
    void oneLinePublishesTheNodeOrTheSite() throws Exception {
        assertThat(allowed(decided(PUBLIC, PUBLIC, SHOP))).isEmpty();
        assertThat(allowed(decided(PUBLIC, "", SHOP.replace("]}", "], public: true}"))))
                .isEmpty();
    }

    @Test
    void aNodeThatCallsItselfPrivateGetsNoNote() throws Exception {
        RoutingDecision decision = decided(PUBLIC, "public: false\n", SHOP);

        assertThat(allowed(decision)).isNotEmpty();
        assertThat(decision.closed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"peers: {token_file: token}\n", DISCOVERY})
    void aPeerThatHasNeverAnsweredIsPrivate(String watcher) throws Exception {
        assertThat(allowed(node(TestRoutes.HERE, watcher + PUBLIC, SHOP).decides(NOW)))
                .isEqualTo(AddressRange.PRIVATE);
    }

    @Test
    void aLoneOutriderServesTheMachinesThatItListsAsNodes() throws Exception {
        assertThat(allowed(node(TestRoutes.HERE, PUBLIC, SHOP).decides(NOW))).isEmpty();
    }

    @Test
    void aPeerOfTheLastReleaseKeepsItsSitesPublic() throws Exception {
        assertThat(allowed(node(TestRoutes.HERE, PUBLIC, SHOP)
                        .hears(LocalRoutingReport.NONE)
                        .decides(NOW)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nas.local", "nas.lan", "a.b.internal", "nas.home.arpa"})
    void aPrivateNameIsForPrivateClientsAtEveryOtherNode(String name) throws Exception {
        assertThat(allowed(decided("", PUBLIC, SHOP.replace("shop.example.org", name))))
                .isEqualTo(AddressRange.PRIVATE);
    }

    @Test
    void aPrivateNameOfAPeerOfTheLastReleaseIsPrivateToo() throws Exception {
        assertThat(allowed(node(TestRoutes.HERE, PUBLIC, SHOP.replace("shop.example.org", "nas.lan"))
                        .hears(LocalRoutingReport.NONE)
                        .decides(NOW)))
                .isEqualTo(AddressRange.PRIVATE);
    }

    @Test
    void beingPrivateIsNoAccessControlThatCouldReplaceALabels() throws Exception {
        assertThat(only(decided(PUBLIC, "", SHOP)).site().isProtected()).isFalse();
    }

    @Test
    void aPrivateNodeTakesAPrivateNameFromItsOwnersProxy() throws Exception {
        assertThat(only(decided("", "", SHOP.replace("shop.example.org", "nas.lan")))
                        .site()
                        .access()
                        .privateClients())
                .isEqualTo(new PrivateClients(AddressRange.PRIVATE, false));
    }

    @Test
    void aSiteWithAPublicCopyStaysPublicWithoutItsPrivateOne() throws Exception {
        RoutingDecision decision = decided(PUBLIC, "", SHOP.replace("['", "['node1:80', '"));

        assertThat(allowed(decision)).isEmpty();
        assertThat(only(decision).backends()).extracting(Backend::node).containsExactly(TestRoutes.HERE);
    }

    @ParameterizedTest
    @CsvSource({"'10.8.0.0/24, 203.0.113.0/24', 10.8.0.0/24", "203.0.113.0/24, 0.0.0.0/32"})
    void theSitesOwnAllowlistIsOnlyNarrowed(String written, String left) throws Exception {
        assertThat(allowed(decided(PUBLIC, "", SHOP.replace("]}", "], allow: [" + written + "]}"))))
                .containsExactly(left);
    }

    @Test
    void aRestartedNodeRemembersThatASilentPeerIsPrivate() throws Exception {
        RoutingDecision before = decided(DISCOVERY + PUBLIC, DISCOVERY, SHOP);
        new RoutingStateStore(directory, _ -> {})
                .save(before.discovered().orElseThrow().saved());

        assertThat(allowed(node(TestRoutes.HERE, DISCOVERY + PUBLIC, SHOP)
                        .restarted(new RoutingStateStore(directory, _ -> {}).last(), NOW)
                        .decides(NOW)))
                .isEqualTo(AddressRange.PRIVATE);
    }
}
