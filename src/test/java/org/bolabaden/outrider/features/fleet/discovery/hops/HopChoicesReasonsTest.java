package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.NODES;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.https;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.node;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.entryPoint;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import java.net.URI;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What node1 reports of its hop to another node: the kind and the remedy. */
class HopChoicesReasonsTest {
    private static final NodeRoute SHOP = route("shop.example.org");

    private final HopChoicesFleet fleet = new HopChoicesFleet();

    @BeforeEach
    void bothNodesAreSetUpForTheProxyHop() {
        fleet.has(2, entryPoint(NODES), SHOP);
    }

    private HopToPeerEntryPoint hop() {
        return fleet.choices().to(https(2));
    }

    private void isRefused(String reason) {
        assertThat(fleet.choices().whyNot(https(2))).hasValue(hop().reason());
        assertThat(hop().kind()).isEqualTo(HopToPeerEntryPoint.Kind.NONE);
        assertThat(hop().reason()).contains(reason);
    }

    @Test
    void aProvenProxyHopNeedsNoRemedy() {
        fleet.reachesByProxy(2);

        assertThat(hop())
                .isEqualTo(new HopToPeerEntryPoint(
                        node(2), EntryPointScheme.HTTPS, HopToPeerEntryPoint.Kind.PROXY, "", Optional.empty()));
    }

    @Test
    void aHopIsNotUsedBeforeItIsProven() {
        isRefused("node2 has not answered a probe yet");

        fleet.proven(2, true, true, true);
        isRefused("forwarding through HAProxy has not passed a probe yet");
    }

    @Test
    void aDeadHaproxyIsReportedAndChangesNoRoute() {
        fleet.reachesByProxy(2);
        fleet.losesHaproxy();

        assertThat(fleet.choices().whyNot(https(2))).isEmpty();
        assertThat(hop().kind()).isEqualTo(HopToPeerEntryPoint.Kind.NONE);
        assertThat(hop().reason()).isEqualTo("HAProxy does not answer");
    }

    @Test
    void aMasqueradeIsNamed() {
        fleet.isMasqueradedAt(2);

        assertThat(hop().reason()).contains("masquerades", "never trust the gateway");
    }

    @Test
    void anOwnerWithoutRoutersForTestsIsToldOfTheTemplate() {
        fleet.routesByNode.put(node(2), at("10.8.0.2", SHOP));

        isRefused("node2 lacks builtin:traefik-http");
    }

    @Test
    void onlyANodeWithoutHaproxyGoesByHeaders() {
        fleet.has(2, HopChoicesFleet.believing(NODES), SHOP);
        fleet.reaches(2);
        isRefused("node2 does not accept the PROXY protocol");

        fleet.lacksHaproxy(entryPoint());

        assertThat(hop().kind()).isEqualTo(HopToPeerEntryPoint.Kind.HEADERS);
    }

    @Test
    void aNodeThatHasNotReadItsTraefikForwardsNothing() {
        fleet.reachesByProxy(2);
        fleet.routesByNode.remove(node(1));

        isRefused("has not read this node's Traefik");
    }

    @Test
    void aNodeWithoutAKeyForItsHaproxyForwardsNothing() {
        fleet.reachesByProxy(2);
        fleet.key = "";

        isRefused("HAProxy's file has no hop yet");
    }

    @Test
    void anOwnerWithoutTheProxyLineIsGivenItBeforeAnyProof() {
        fleet.has(2, entryPoint(), SHOP);

        isRefused("--entryPoints.websecure.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2,10.8.0.3");
    }

    @Test
    void anOwnerThatIgnoresTheProxyHeaderIsGivenTheLine() {
        fleet.reaches(2);

        isRefused("node2 does not accept the PROXY protocol from this node");
    }

    @Test
    void anAddressThatLeadsToAnotherEntryPointIsNamed() {
        fleet.proven(2, false, false, false);

        isRefused("https://10.8.0.2:443 does not lead to the entry point websecure of node2");
    }

    @Test
    void onADetourTheRemedyIsForTheNodeOnTheWay() {
        fleet.has(2, entryPoint());
        fleet.has(3, entryPoint(NODES), SHOP);
        fleet.reachesNode3ByWayOfNode2();

        HopToPeerEntryPoint hop = fleet.choices().to(https(3));

        assertThat(hop.detour()).hasValue(node(2));
        assertThat(hop.reason()).startsWith("node2 does not accept the PROXY protocol");
    }

    @Test
    void aDetourByANodeWhoseRoutesAreUnknownIsNotTaken() {
        fleet.routesByNode.remove(node(2));
        fleet.has(3, entryPoint(NODES), SHOP);
        fleet.reachesNode3ByWayOfNode2();

        assertThat(fleet.choices().to(https(3)).detour()).isEmpty();
        assertThat(fleet.choices().edge(https(3))).hasValue(URI.create("https://10.8.0.3:443"));
    }
}
