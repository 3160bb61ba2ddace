package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.FIRST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SECOND;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SELF;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.THIRD;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.certificateClaim;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.edgeOf;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.tcpClaim;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.CERTIFICATE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.HOST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.WEBSECURE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.traefik;

import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.State;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which node gets the connections for a name that several nodes have. */
class PassthroughDecisionTest {
    private static ClientSideNode betweenCopies() {
        return new ClientSideNode(traefik())
                .hears(FIRST, tcpClaim(STORE, State.SERVING, 20))
                .hears(SECOND, tcpClaim(STORE, State.SERVING, 10));
    }

    private static void assertPassesTo(ClientSideNode node, NodeName owner) {
        assertThat(node.router().owner()).hasValue(edgeOf(owner));
        assertThat(node.shown().servedBy()).hasValue(owner);
        assertThat(node.shown().reason()).isEmpty();
    }

    private static void assertServesItself(ClientSideNode node) {
        assertThat(node.plan().input(0).desired().get(STORE)).isEmpty();
        assertThat(node.router().owner()).isEmpty();
        assertThat(node.shown().servedBy()).hasValue(SELF);
    }

    private static void assertHasNoRouter(ClientSideNode node, String reason) {
        assertThat(node.outcome().routers().tcp()).isEmpty();
        assertThat(node.shown().servedBy()).isEmpty();
        assertThat(node.shown().reason()).contains(reason);
    }

    @Test
    void allConnectionsGoToTheOwnerWithTheHighestPriority() {
        assertPassesTo(betweenCopies(), FIRST);
    }

    @Test
    void theConnectionsMoveToTheCopyWhenTheOwnersContainerIsDown() {
        assertPassesTo(betweenCopies().hears(FIRST, tcpClaim(STORE, State.DOWN, 20)), SECOND);
    }

    @Test
    void theConnectionsMoveToTheCopyWhenTheOwnersTraefikStopsAnswering() {
        assertPassesTo(betweenCopies().getsNoResponseFrom(FIRST), SECOND);
    }

    @Test
    void theFirstOwnerIsKeptWhenNoOwnerAnswers() {
        assertPassesTo(betweenCopies().getsNoResponseFrom(FIRST).getsNoResponseFrom(SECOND), FIRST);
    }

    @Test
    void anOwnerThatSeemsDownGetsTheConnectionsIfItHasNoCopy() {
        assertPassesTo(new ClientSideNode(traefik()).hears(FIRST, tcpClaim(State.DOWN)), FIRST);
    }

    @Test
    void anOwnerWithoutProofOrLeaseIsSkipped() {
        assertPassesTo(betweenCopies().lacksProofOf(FIRST), SECOND);
        assertPassesTo(betweenCopies().lacksLeaseOf(FIRST), SECOND);
    }

    @Test
    void aNodeThatHasTheNameServesItsOwnClients() {
        ClientSideNode node =
                new ClientSideNode(traefik().tcp("store", "")).hears(FIRST, tcpClaim(STORE, State.SERVING, 900));

        assertServesItself(node);
        assertThat(node.shown().nodes()).containsExactly(SELF, FIRST);
    }

    @Test
    void aTcpRouterYieldsToACopyWhileItsContainerIsDown() {
        assertPassesTo(
                new ClientSideNode(traefik().tcp("store", "service: stopped")).hears(FIRST, tcpClaim(State.SERVING)),
                FIRST);
    }

    @Test
    void aTcpRouterDoesNotYieldToACopyThatIsDownToo() {
        assertServesItself(
                new ClientSideNode(traefik().tcp("store", "service: stopped")).hears(FIRST, tcpClaim(State.DOWN)));
    }

    @Test
    void aTcpRouterYieldsToTheNodeThatServicesYamlNames() {
        assertPassesTo(
                new ClientSideNode(traefik().tcp("store", ""))
                        .hears(FIRST, tcpClaim(State.SERVING))
                        .refuses(SELF),
                FIRST);
    }

    @Test
    void anHttpRouterCannotYield() {
        assertServesItself(new ClientSideNode(traefik().https("store", CERTIFICATE))
                .hears(FIRST, certificateClaim(State.SERVING))
                .refuses(SELF));
    }

    @Test
    void aTcpRouterKeepsItsNameAtItsOwnNodeWhenAnotherNodeHasAnHttpRouter() {
        assertServesItself(new ClientSideNode(traefik().tcp("store", "")).hearsHttpsRoute(SECOND, HOST));
    }

    @Test
    void theRemainingNodesLeaveSuchANameToTheHttpRouter() {
        ClientSideNode node = new ClientSideNode(traefik())
                .hears(FIRST, tcpClaim(State.SERVING))
                .hearsHttpsRoute(SECOND, HOST);

        assertHasNoRouter(node, "a router of node2 takes the same name for HTTPS");
    }

    @Test
    void anHttpRouterForAnotherHostTakesNoConnections() {
        assertPassesTo(betweenCopies().hearsHttpsRoute(THIRD, "shop.example.org"), FIRST);
    }

    @Test
    void anotherNodesHttpRouterDoesNotReplaceAHostWithAClientCertificate() {
        assertPassesTo(
                new ClientSideNode(traefik())
                        .hears(FIRST, certificateClaim(State.SERVING))
                        .hearsHttpsRoute(SECOND, HOST),
                FIRST);
    }

    @Test
    void anotherNodesHttpRouterDoesNotTakeTheNameAtAnotherPort() {
        ClientSideNode node = new ClientSideNode(traefik().entryPoints(WEBSECURE, "{name: db, address: ':5432'}"))
                .hears(FIRST, tcpClaim(new PassthroughName(HOST, 5432), State.SERVING, 10))
                .hearsHttpsRoute(SECOND, HOST);

        assertThat(node.router().owner()).hasValue(new Endpoint("10.8.0.1", 5432));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Host(`store.example.org`)", "Host(`*.example.org`)"})
    void anHttpRouterOfThisNodeTakesTheNameBeforeAnyTcpRouter(String rule) {
        ClientSideNode node = new ClientSideNode(traefik().https("site", "rule: '" + rule + "'"))
                .hears(FIRST, tcpClaim(State.SERVING));

        assertHasNoRouter(node, "this node's router site@docker takes the same name");
    }

    @Test
    void aNodeWithoutTheTemplatePassesNothingOn() {
        assertHasNoRouter(
                new ClientSideNode(traefik().withoutTemplate()).hears(FIRST, tcpClaim(State.SERVING)),
                "builtin:traefik-http");
    }

    @Test
    void aNodeWithoutAnEntryPointAtThatPortPassesNothingOn() {
        ClientSideNode node = new ClientSideNode(traefik())
                .hears(FIRST, tcpClaim(new PassthroughName(HOST, 5432), State.SERVING, 10));

        assertHasNoRouter(node, "no entry point at port 5432");
    }
}
