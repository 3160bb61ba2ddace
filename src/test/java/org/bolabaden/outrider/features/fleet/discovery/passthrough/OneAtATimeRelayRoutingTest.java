package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.FIRST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SELF;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.edgeOf;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.HOST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.traefik;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OneAtATimeRelayRoutingTest {
    private static final PassthroughRoute COPY = new PassthroughRoute(
            STORE,
            PassthroughRoute.Kind.TCP,
            PassthroughRoute.State.SERVING,
            "store@docker",
            "",
            10,
            "https",
            false,
            Instant.EPOCH,
            List.of(),
            CopyPolicy.ONE_AT_A_TIME);
    private static final OneAtATimeRelays RELAYS = relays(turnAt(FIRST), true);

    private static HolderOutcome held(ClaimedPlace place, CopyPolicy copyPolicy, NodeName inTurn) {
        return new HolderOutcome(Map.of(
                place,
                new HolderOutcome.Decision(
                        copyPolicy, "", Map.of(), Optional.of(ServiceTurn.of(inTurn)), List.of(FIRST, SELF))));
    }

    private static HolderOutcome turnAt(NodeName node) {
        return held(ClaimedPlace.passthrough(HOST, STORE.port()), CopyPolicy.ONE_AT_A_TIME, node);
    }

    private static OneAtATimeRelays relays(HolderOutcome holders, boolean reached) {
        Map<NodeName, PassthroughPeers.Peer> nodes = Stream.of(SELF, FIRST)
                .collect(Collectors.toMap(
                        node -> node,
                        node -> new PassthroughPeers.Peer(
                                Optional.of(edgeOf(node)), PassthroughReport.NONE, Set.of(), "", true)));
        return OneAtATimeRelays.of(holders, SELF, nodes, 9181, reached);
    }

    private static ClientSideNode node(NodeTraefik traefik, NodeName inTurn) {
        return new ClientSideNode(traefik).hears(FIRST, COPY).has(turnAt(inTurn), RELAYS, RELAYS.binds());
    }

    @Test
    void aNameGoesThroughItsRelayOnlyWhileHaproxyListensAndTraefikReachesIt() {
        ClientSideNode node = node(traefik(), FIRST);
        assertThat(node.router().owner()).get().isIn(RELAYS.binds());
        assertThat(node.outcome().lasting()).isEmpty();

        assertThat(node.has(turnAt(FIRST), RELAYS, Set.of()).router().owner()).contains(edgeOf(FIRST));
        assertThat(node.has(turnAt(FIRST), relays(turnAt(FIRST), false), RELAYS.binds())
                        .router()
                        .owner())
                .contains(edgeOf(FIRST));
        assertThat(node.outcome().lasting().get(STORE)).contains("do not go through this node's HAProxy");
    }

    @Test
    void theOwnCopyIsRelayedOnlyIfTraefikBelievesTheNewAddress() {
        ClientSideNode node = node(traefik().tcp("store", "priority: 10"), SELF);
        assertThat(node.outcome().routers().tcp())
                .filteredOn(router -> router.priority() > 10)
                .singleElement()
                .satisfies(
                        router -> assertThat(router.rule()).endsWith("!ClientIP(`" + OneAtATimeRelay.RETURNED + "`)"));

        assertThat(node.lacksProofOf(SELF).router().owner()).isEmpty();
        assertThat(node.outcome().lasting().get(STORE)).contains("proxyProtocol.trustedIPs");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "middlewares: [lan]",
                "service: told",
                "rule: 'HostSNI(`store.example.org`) && !ClientIP(`203.0.113.9`)'",
                "rule: 'HostSNIRegexp(`.+`) && ClientIP(`10.0.0.0/8`)'"
            })
    void aRouterThatUsesTheClientsAddressKeepsIt(String keys) {
        ClientSideNode node = node(traefik().tcp("store", "priority: 10").tcp("picky", "priority: 20, " + keys), SELF);

        assertThat(node.router().owner()).isEmpty();
        assertThat(node.outcome().lasting().get(STORE)).contains("picky@docker may need the client's address");
    }

    @Test
    void noSessionsEndForATurnThatThisNodeDoesNotFollow() {
        assertThat(node(traefik(), FIRST).plan().turn(STORE)).contains(ServiceTurn.of(FIRST));
        assertThat(node(traefik(), ClientSideNode.SECOND).plan().turn(STORE)).isEmpty();
    }

    @Test
    void poolsSingleCopiesAndMalformedPlacesGetNoRelay() {
        assertThat(List.of(
                        held(ClaimedPlace.passthrough(HOST, 443), CopyPolicy.POOL, FIRST),
                        held(ClaimedPlace.passthrough(HOST, 443), CopyPolicy.SINGLE, FIRST),
                        held(ClaimedPlace.passthrough(HOST, 70_000), CopyPolicy.ONE_AT_A_TIME, FIRST),
                        held(ClaimedPlace.passthrough("two words.example.org", 443), CopyPolicy.ONE_AT_A_TIME, FIRST)))
                .allSatisfy(holders -> assertThat(relays(holders, true).all()).isEmpty());
    }
}
