package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.NODES;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.http;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.https;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.node;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.entryPoint;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.telling;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.BrokenPeerLinkDetector;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HaproxyHopProber;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PeerEntryPointProber;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** Which hops node1 has to probe and which links it watches, given the other nodes' routes. */
class HopProbeTargetsTest {
    private static final Endpoint BIND = new Endpoint("127.0.0.1", 9444);
    private static final NodeRoute SHOP = route("shop.example.org");

    private final HopChoicesFleet fleet = new HopChoicesFleet();

    private static NodeRoutes withEntryPoints(String address, Optional<String> plain, boolean redirects) {
        NodeRoutes routes = new NodeRoutes(
                URI.create("https://" + address),
                plain.map(_ -> URI.create("http://" + address)),
                new TraefikEntryPointNames(Optional.of("websecure"), plain, true, redirects),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
        return telling(routes, true, entryPoint());
    }

    private Map<NodeEntryPoint, PeerEntryPointProber.Request> questions() {
        return new HopProbeTargets(fleet.choices()).ownerRequests();
    }

    private HaproxyHopProber.Request listenerQuestion() {
        return new HopProbeTargets(fleet.choices()).listenerRequest(BIND);
    }

    @Test
    void everyEntryPointOfEveryOtherNodeIsProvenAtItsOwnPort() {
        fleet.has(2, entryPoint());
        fleet.routesByNode.put(node(3), withEntryPoints("10.8.0.3", Optional.empty(), false));

        assertThat(fleet.choices().entryPoints()).containsExactly(https(2), http(2), https(3));
        assertThat(questions().values())
                .extracting(request -> request.address().toString())
                .containsExactly("10.8.0.2:443", "10.8.0.2:80", "10.8.0.3:443");
    }

    @Test
    void aNodeThatRedirectsAllPlainRequestsProvesNoPlainHop() {
        fleet.routesByNode.put(node(1), withEntryPoints("10.8.0.1", Optional.of("web"), true));
        fleet.has(2, entryPoint());

        assertThat(questions()).containsOnlyKeys(https(2));
    }

    @Test
    void thisNodeNamesOnlyTheEntryPointsThatItHas() {
        assertThat(fleet.choices().ownEntryPoints()).containsExactly("websecure", "web");

        fleet.routesByNode.put(node(1), withEntryPoints("10.8.0.1", Optional.empty(), false));
        assertThat(fleet.choices().ownEntryPoints()).containsExactly("websecure");
    }

    @Test
    void anEdgeThatIsGivenByNameIsProvenAndWatchedOnceTheNameIsResolved() {
        fleet.routesByNode.put(node(2), telling(at("node2"), true, entryPoint()));
        assertThat(questions()).isEmpty();
        assertThat(new HopProbeTargets(fleet.choices()).linked()).isEmpty();

        fleet.resolved.put("node2", List.of(InetAddress.ofLiteral("10.8.0.2")));
        assertThat(questions().get(https(2)).address()).isEqualTo(new Endpoint("10.8.0.2", 443));
        assertThat(new HopProbeTargets(fleet.choices()).linked()).containsOnlyKeys(node(2));
    }

    @Test
    void theProxyHeaderIsTriedOnlyWhereTheOwnerIsSetUpForIt() {
        fleet.has(2, entryPoint(NODES));
        fleet.has(3, entryPoint());

        assertThat(questions().get(https(2)).wantsProxy()).isTrue();
        assertThat(questions().get(https(3)).wantsProxy()).isFalse();
    }

    @Test
    void aChangeOfTheOwnersSettingsAsksForANewProof() {
        fleet.has(2, entryPoint(NODES));
        PeerEntryPointProber.Request before = questions().get(https(2));

        fleet.has(2, entryPoint(NODES), SHOP);
        assertThat(questions().get(https(2))).as("a new route").isEqualTo(before);

        fleet.has(2, entryPoint("10.8.0.3"), SHOP);
        assertThat(questions().get(https(2))).isNotEqualTo(before);
    }

    @Test
    void aMissingLinkIsNotProvenUntilItIsBackThoughTheDetourStillLasts() {
        fleet.has(2, entryPoint());
        fleet.has(3, entryPoint());
        fleet.reachesNode3ByWayOfNode2();
        assertThat(questions()).containsOnlyKeys(https(2), http(2));

        fleet.reports(1, new NodeLinkReport(Set.of(), Map.of(node(3), node(2))));
        assertThat(questions().get(https(3)).address()).isEqualTo(new Endpoint("10.8.0.3", 443));
    }

    @Test
    void anUnreachedNodeWithoutADetourIsStillTried() {
        fleet.has(3, entryPoint());
        fleet.reports(1, new NodeLinkReport(Set.of(node(3)), Map.of()));

        assertThat(questions()).containsKey(https(3));
    }

    @Test
    void aNodeWithoutRoutersForTestsIsNotTried() {
        fleet.routesByNode.put(node(2), at("10.8.0.2", SHOP));

        assertThat(questions()).isEmpty();
    }

    @Test
    void haproxyIsNotTriedForAnOwnerThatIgnoresTheHeaderOrHasDroppedItsLine() {
        fleet.has(2, entryPoint(NODES), SHOP);
        fleet.reaches(2);
        fleet.has(3, entryPoint(), SHOP);
        fleet.reachesByProxy(3);

        assertThat(listenerQuestion().entryPoints()).isEmpty();
    }

    @Test
    void onADetourHaproxyIsTriedByTheProofOfTheNodeOnTheWay() {
        fleet.has(2, entryPoint(NODES));
        fleet.has(3, entryPoint(), SHOP);
        fleet.reachesByProxy(2);
        fleet.reachesNode3ByWayOfNode2();

        assertThat(listenerQuestion().entryPoints()).contains(https(3));
    }

    @Test
    void thisNodesTraefikIsSoughtAtItsEdgeAndThenOnTheLoopback() {
        assertThat(listenerQuestion().ownEdges())
                .containsExactly(new Endpoint("10.8.0.1", 443), new Endpoint("127.0.0.1", 443));
    }

    @Test
    void theLinkWatchLearnsOfEachOtherNodeWhetherItCanBeADetour() {
        NodeLinkReport partial = new NodeLinkReport(Set.of(node(3)), Map.of());
        fleet.has(2, entryPoint(NODES));
        fleet.reports(2, partial);
        fleet.reachesByProxy(2);
        fleet.routesByNode.put(node(3), at("10.8.0.3"));

        assertThat(new HopProbeTargets(fleet.choices()).linked())
                .isEqualTo(Map.of(
                        node(2),
                                new BrokenPeerLinkDetector.Other(
                                        new Endpoint("10.8.0.2", 443), Optional.of(partial), true),
                        node(3),
                                new BrokenPeerLinkDetector.Other(
                                        new Endpoint("10.8.0.3", 443), Optional.empty(), false)));
    }
}
