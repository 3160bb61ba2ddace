package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** node1 decides about the sites of node2.  */
class PrivateSitesTest {
    private static final Instant NOW = TestRoutes.NOW;
    private static final String DISCOVERY = "discovery: {docker: /run/docker.sock}\n";
    private static final String PUBLIC = "public: true\n";
    private static final String PRIVATE = "public: false\n";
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

    private static List<NodeName> used(RoutingDecision decision) {
        return only(decision).backends().stream().map(Backend::node).toList();
    }

    private static List<String> causes(RoutingDecision decision) {
        return decision.privateSites()
                .map(cause -> cause.condition().word() + " " + cause.title() + ": " + cause.why() + ". " + cause.next())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, shop.example.org, served",
        "true, false, shop.example.org, private",
        "true, , shop.example.org, down",
        "false, true, shop.example.org, served",
        "false, false, shop.example.org, served",
        "false, , shop.example.org, served",
        ", true, shop.example.org, served",
        ", false, shop.example.org, down",
        ", , shop.example.org, down",
        "true, true, nas.lan, private",
        "true, false, nas.home.arpa, private",
        ", true, a.b.internal, down",
        "false, true, nas.local, served"
    })
    void theOwnersAnswersDecide(@Nullable Boolean here, @Nullable Boolean there, String host, String outcome)
            throws Exception {
        for (String watcher : List.of("", DISCOVERY)) {
            RoutingDecision decision = decided(
                    watcher + (here == null ? "" : "public: " + here),
                    watcher + (there == null ? "" : "public: " + there),
                    SHOP.replace("shop.example.org", host));

            assertThat(used(decision)).hasSize(outcome.equals("served") ? 1 : 0);
            assertThat(only(decision).isPrivateElsewhere()).isEqualTo(outcome.equals("private"));
            assertThat(causes(decision).stream().filter(cause -> cause.startsWith("down")))
                    .hasSize(outcome.equals("down") ? 1 : 0);
            assertThat(causes(decision).isEmpty()).isEqualTo(here != null && there != null);
            assertThat(causes(decision))
                    .allSatisfy(cause -> assertThat(cause).contains("'public: true'", "'public: false'"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"203.0.113.2", "2001:db8::2"})
    void noAddressMakesANodePublic(String address) throws Exception {
        DecidingNode here = node(TestRoutes.HERE, "", "")
                .reconfigured(DISCOVERY + PUBLIC, NODES.replace("10.8.0.2", '"' + address + '"') + SHOP, NOW);

        assertThat(used(here.decides(NOW))).isEmpty();
    }

    @Test
    void theGuessThatTheLastReleaseReportsDoesNotCount() throws Exception {
        DecidingNode here = node(TestRoutes.HERE, PUBLIC, SHOP);

        assertThat(used(here.hears(LocalRoutingReport.of(new NodeExposure(true, false, List.of())))
                        .decides(NOW)))
                .isEmpty();
        assertThat(used(here.hears(LocalRoutingReport.NONE).decides(NOW))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void eachListedBackendOnANodeThatHasNeverAnsweredIsLeftOut(boolean isPublic, boolean discovers) throws Exception {
        String watcher = (discovers ? DISCOVERY : "peers: {token_file: token}\n") + "public: " + isPublic;
        String both = SHOP.replace("['node2:80']", "['node1:80', 'node2:80']");
        DecidingNode here = node(TestRoutes.HERE, watcher, both);

        RoutingDecision before = here.decides(NOW);
        assertThat(used(before)).containsExactly(TestRoutes.HERE);
        assertThat(causes(before))
                .singleElement()
                .asString()
                .startsWith("well the Outrider of node2 has never answered");

        here.hears(node(TestRoutes.OTHER, PUBLIC, both).decides(NOW).report());
        assertThat(used(here.decides(NOW))).containsExactly(TestRoutes.HERE, TestRoutes.OTHER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                backends: ['node2:80']                      | 0
                backends: ['node2:80'], allow: [10.0.0.0/8] | 0
                backends: ['node2:80'], public: true        | 1
                backends: ['node2:80'], middlewares: []     | 1
                backends: [{url: 'https://node2'}]          | 1
                backends: ['10.8.0.9:80']                   | 1
                """)
    void aSilentNodesBackendServesOnlyWhereNoLoginCanBeBypassed(String entry, int backends) throws Exception {
        RoutingDecision decision = node(
                        TestRoutes.HERE, DISCOVERY + PRIVATE, "http: {shop.example.org: {" + entry + "}}")
                .decides(NOW);

        assertThat(used(decision)).hasSize(backends);
        assertThat(causes(decision).getFirst()).startsWith(backends == 0 ? "down" : "well");
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, '', '', forwardedHeaders.trustedIPs",
        "true, false, '', '', ",
        "false, false, '', '', forwardedHeaders.trustedIPs",
        "true, true, 10.8.0.0/24, '', ",
        "true, true, 10.8.0.0/24, bans@file, bans@file",
        "true, false, 10.8.0.0/24, bans@file, "
    })
    void aSiteThatTheHopCannotCarryIsAFaultUnlessItIsPrivate(
            boolean here, boolean there, String trusted, String middleware, @Nullable String fault) throws Exception {
        String watcher =
                DISCOVERY + "templates: [{input: 'builtin:traefik-http', output: /dynamic/outrider.yaml}]\npublic: ";
        String entryPoints = "[{name: websecure, address: ':443', forwardedHeaders: {trustedIPs: [" + trusted + "]}}]";
        ApiConfigParser.Lists none = Configs.lists("[]", "[]", "[]");
        ApiConfigParser.Lists shop = Configs.lists(
                "[{name: shop@file, rule: 'Host(`shop.example.org`)', entryPoints: [websecure], service: app, tls: {}, middlewares: ["
                        + middleware + "]}]",
                "[{name: app@file, loadBalancer: {servers: [{url: 'http://app:8080'}]}}]",
                "[{name: bans@file, plugin: {bans: {}}}]");
        DecidingNode owner = node(TestRoutes.OTHER, watcher + there, "").reads(Configs.api(entryPoints, shop, none));

        RoutingDecision decision = node(TestRoutes.HERE, watcher + here, "")
                .reads(Configs.api(entryPoints, none, none))
                .hears(owner.decides(NOW).report())
                .decides(NOW);

        if (fault == null) {
            assertThat(decision.hopFault()).isEmpty();
        } else {
            assertThat(decision.hopFault().orElseThrow().why()).contains(fault);
            assertThat(decision.hopFault().orElseThrow().down()).containsExactly("shop.example.org");
        }
    }

    @Test
    void aListedServicePublishesItsBackendsButNoPrivateName() throws Exception {
        String published = SHOP.replace("]}", "], public: true}");

        assertThat(used(decided(PUBLIC, PRIVATE, published))).containsExactly(TestRoutes.OTHER);
        assertThat(used(decided(PUBLIC, PRIVATE, published.replace("shop.example.org", "nas.lan"))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"peers: {token_file: token}\n", DISCOVERY})
    void aPeerThatHasNeverAnsweredIsPrivate(String watcher) throws Exception {
        RoutingDecision decision = node(TestRoutes.HERE, watcher + PUBLIC, SHOP).decides(NOW);

        assertThat(used(decision)).isEmpty();
        assertThat(causes(decision)).first().asString().startsWith("down the Outrider of node2 has never answered");
    }

    @Test
    void aLoneOutriderNeedsNoAnswerAndServesTheMachinesThatItListsAsNodes() throws Exception {
        RoutingDecision decision = node(TestRoutes.HERE, "", SHOP).decides(NOW);

        assertThat(used(decision)).containsExactly(TestRoutes.OTHER);
        assertThat(causes(decision)).isEmpty();
    }

    @Test
    void aPrivateCopyIsNoBackendOfAPublicNodeAndAPrivateNodeKnowsThat() throws Exception {
        String both = SHOP.replace("['", "['node1:80', '");
        assertThat(used(decided(PUBLIC, PRIVATE, both))).containsExactly(TestRoutes.HERE);

        RoutingDecision atHome = decided(PRIVATE, PUBLIC, both);
        List<Backend> all = only(atHome).backends();
        assertThat(atHome.exposure().isLostToPublicNodes(only(atHome), List.of(all.getFirst())))
                .isTrue();
        assertThat(atHome.exposure().isLostToPublicNodes(only(atHome), all)).isFalse();
    }

    @Test
    void aRestartedNodeRemembersWhatASilentPeerHasSaid() throws Exception {
        RoutingDecision before = decided(DISCOVERY + PUBLIC, DISCOVERY + PUBLIC, SHOP);
        new RoutingStateStore(directory, _ -> {})
                .save(before.discovered().orElseThrow().saved());

        assertThat(used(node(TestRoutes.HERE, DISCOVERY + PUBLIC, SHOP)
                        .restarted(new RoutingStateStore(directory, _ -> {}).last(), NOW)
                        .decides(NOW)))
                .containsExactly(TestRoutes.OTHER);
    }

    @ParameterizedTest
    @CsvSource({
        "public: true, outrider.tcp, 0.0.0.0, false",
        "public: true, outrider.tcp, ::, false",
        "public: true, outrider.tcp, 203.0.113.1, false",
        "public: true, outrider.tcp, 2001:db8::1, false",
        "'', outrider.tcp, 0.0.0.0, false",
        "public: true, outrider.tcp, 10.8.0.1, true",
        "public: true, outrider.tcp.public, 0.0.0.0, true",
        "public: false, outrider.tcp, 0.0.0.0, true"
    })
    void aPrivatePortThatDockerPublishesToStrangersIsNotServed(
            String said, String label, String address, boolean served) throws Exception {
        RoutingDecision decision = node(TestRoutes.HERE, DISCOVERY + said, "")
                .lists("""
                    [{"Names": ["/db"], "State": "running", "Labels": {"%s": "5432"}, "Ports": [
                      {"IP": "10.8.0.1", "PrivatePort": 5432, "PublicPort": 15432},
                      {"IP": "%s", "PrivatePort": 5432, "PublicPort": 25432}]}]
                    """.formatted(label, address))
                .decides(NOW);

        assertThat(decision.report().containers()).hasSize(served ? 1 : 0);
        assertThat(SimulatedDecisions.labelFaults(decision))
                .hasSize(served ? 0 : 1)
                .allSatisfy(fault -> assertThat(fault.toString()).contains("port 25432", "10.8.0.1:15432:5432"));
    }
}
