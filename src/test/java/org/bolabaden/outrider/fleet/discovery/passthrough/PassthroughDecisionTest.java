package org.bolabaden.outrider.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.CERTIFICATE;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.HOST;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.WEBSECURE;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.traefik;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.FIRST;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.SECOND;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.SELF;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.THIRD;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.certificateClaim;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.edgeOf;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.tcpClaim;

import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRoute.Standing;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which node gets the connections for a name that several nodes have. */
class PassthroughDecisionTest {
    private static VisitedNode betweenCopies() {
        return new VisitedNode(traefik())
                .hears(FIRST, tcpClaim(STORE, Standing.SERVING, 20))
                .hears(SECOND, tcpClaim(STORE, Standing.SERVING, 10));
    }

    private static void assertPassesTo(VisitedNode node, NodeName owner) {
        assertThat(node.router().owner()).hasValue(edgeOf(owner));
        assertThat(node.shown().servedBy()).hasValue(owner);
        assertThat(node.shown().reason()).isEmpty();
    }

    private static void assertServesItself(VisitedNode node) {
        assertThat(node.plan().input(0).desired().get(STORE)).isEmpty();
        assertThat(node.router().owner()).isEmpty();
        assertThat(node.shown().servedBy()).hasValue(SELF);
    }

    private static void assertHasNoRouter(VisitedNode node, String reason) {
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
        assertPassesTo(betweenCopies().hears(FIRST, tcpClaim(STORE, Standing.DOWN, 20)), SECOND);
    }

    @Test
    void theConnectionsMoveToTheCopyWhenTheOwnersTraefikStopsAnswering() {
        assertPassesTo(betweenCopies().getsNoAnswerFrom(FIRST), SECOND);
    }

    @Test
    void theFirstOwnerIsKeptWhenNoOwnerAnswers() {
        assertPassesTo(betweenCopies().getsNoAnswerFrom(FIRST).getsNoAnswerFrom(SECOND), FIRST);
    }

    @Test
    void anOwnerThatSeemsDownGetsTheConnectionsIfItHasNoCopy() {
        assertPassesTo(new VisitedNode(traefik()).hears(FIRST, tcpClaim(Standing.DOWN)), FIRST);
    }

    @Test
    void anOwnerWithoutProofOrLeaseIsSkipped() {
        assertPassesTo(betweenCopies().lacksProofOf(FIRST), SECOND);
        assertPassesTo(betweenCopies().lacksLeaseOf(FIRST), SECOND);
    }

    @Test
    void aNodeThatHasTheNameServesItsOwnClients() {
        VisitedNode node =
                new VisitedNode(traefik().tcp("store", "")).hears(FIRST, tcpClaim(STORE, Standing.SERVING, 900));

        assertServesItself(node);
        assertThat(node.shown().nodes()).containsExactly(SELF, FIRST);
    }

    @Test
    void aTcpRouterYieldsToACopyWhileItsContainerIsDown() {
        assertPassesTo(
                new VisitedNode(traefik().tcp("store", "service: stopped")).hears(FIRST, tcpClaim(Standing.SERVING)),
                FIRST);
    }

    @Test
    void aTcpRouterDoesNotYieldToACopyThatIsDownToo() {
        assertServesItself(
                new VisitedNode(traefik().tcp("store", "service: stopped")).hears(FIRST, tcpClaim(Standing.DOWN)));
    }

    @Test
    void aTcpRouterYieldsToTheNodeThatServicesYamlNames() {
        assertPassesTo(
                new VisitedNode(traefik().tcp("store", ""))
                        .hears(FIRST, tcpClaim(Standing.SERVING))
                        .refuses(SELF),
                FIRST);
    }

    @Test
    void anHttpRouterCannotYield() {
        assertServesItself(new VisitedNode(traefik().https("store", CERTIFICATE))
                .hears(FIRST, certificateClaim(Standing.SERVING))
                .refuses(SELF));
    }

    @Test
    void aTcpRouterKeepsItsNameAtItsOwnNodeWhenAnotherNodeHasAnHttpRouter() {
        assertServesItself(new VisitedNode(traefik().tcp("store", "")).hearsHttpsRoute(SECOND, HOST));
    }

    @Test
    void theRemainingNodesLeaveSuchANameToTheHttpRouter() {
        VisitedNode node = new VisitedNode(traefik())
                .hears(FIRST, tcpClaim(Standing.SERVING))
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
                new VisitedNode(traefik())
                        .hears(FIRST, certificateClaim(Standing.SERVING))
                        .hearsHttpsRoute(SECOND, HOST),
                FIRST);
    }

    @Test
    void anotherNodesHttpRouterDoesNotTakeTheNameAtAnotherPort() {
        VisitedNode node = new VisitedNode(traefik().entryPoints(WEBSECURE, "{name: db, address: ':5432'}"))
                .hears(FIRST, tcpClaim(new PassthroughName(HOST, 5432), Standing.SERVING, 10))
                .hearsHttpsRoute(SECOND, HOST);

        assertThat(node.router().owner()).hasValue(new Endpoint("10.8.0.1", 5432));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Host(`store.example.org`)", "Host(`*.example.org`)"})
    void anHttpRouterOfThisNodeTakesTheNameBeforeAnyTcpRouter(String rule) {
        VisitedNode node = new VisitedNode(traefik().https("site", "rule: '" + rule + "'"))
                .hears(FIRST, tcpClaim(Standing.SERVING));

        assertHasNoRouter(node, "this node's router site@docker takes the same name");
    }

    @Test
    void aNodeWithoutTheTemplatePassesNothingOn() {
        assertHasNoRouter(
                new VisitedNode(traefik().withoutTemplate()).hears(FIRST, tcpClaim(Standing.SERVING)),
                "builtin:traefik-http");
    }

    @Test
    void aNodeWithoutAnEntryPointAtThatPortPassesNothingOn() {
        VisitedNode node = new VisitedNode(traefik())
                .hears(FIRST, tcpClaim(new PassthroughName(HOST, 5432), Standing.SERVING, 10));

        assertHasNoRouter(node, "no entry point at port 5432");
    }
}
