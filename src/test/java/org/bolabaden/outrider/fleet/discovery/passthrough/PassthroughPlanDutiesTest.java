package org.bolabaden.outrider.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.HOST;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.TRUSTS;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.WEBSECURE;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.traefik;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.FIRST;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.SECOND;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.SELF;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.THIRD;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.edgeOf;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.tcpClaim;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.wayTo;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRoute.Standing;
import org.bolabaden.outrider.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node grants, proves, watches and closes besides passing names on. */
class PassthroughPlanDutiesTest {
    private static final PassthroughName MAIL = new PassthroughName("mail.example.org", PassthroughName.CLIENTS);
    private static final String MAIL_ROUTER = "rule: 'HostSNI(`mail.example.org`)', service: other";

    @Test
    void aNodeGrantsOnlyTheNamesThatItShares() {
        VisitedNode node = new VisitedNode(traefik().tcp("store", "").tcp("mail", MAIL_ROUTER + ", onlyFrom: office"))
                .hears(
                        FIRST,
                        tcpClaim(
                                new PassthroughName("queue.example.org", PassthroughName.CLIENTS),
                                Standing.SERVING,
                                10));

        assertThat(node.plan().input(0).claimed()).containsExactly(STORE);
    }

    @Test
    void otherNodesCanProveTheirHopOnlyAtEntryPointsWithASharedName() {
        VisitedNode node = new VisitedNode(traefik()
                .entryPoints(WEBSECURE, "{name: db, address: ':5432', " + TRUSTS + "}")
                .tcp("store", "entryPoints: [db]"));

        assertThat(node.outcome().routers().proofs()).isEqualTo(Map.of(5432, "db"));
    }

    @Test
    void theHopToACopyIsProvenBeforeTheLocalContainerStops() {
        VisitedNode node = new VisitedNode(traefik().tcp("store", "")).hears(FIRST, tcpClaim(Standing.SERVING));

        assertThat(node.plan().requests()).containsOnlyKeys(wayTo(FIRST));
    }

    @Test
    void noHopIsProvenForANameThatCannotBePassedOn() {
        VisitedNode node = new VisitedNode(traefik())
                .hears(FIRST, tcpClaim(Standing.KEPT))
                .hears(SECOND, tcpClaim(new PassthroughName(HOST, 5432), Standing.SERVING, 10));

        assertThat(node.plan().requests()).isEmpty();
    }

    @Test
    void anOwnerWithoutACopyIsNotWatched() {
        VisitedNode node = new VisitedNode(traefik()).hears(FIRST, tcpClaim(Standing.SERVING));

        assertThat(node.plan().requests().values())
                .extracting(PassthroughPortProber.Request::watched)
                .containsExactly(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail.example.org", "store.example.org"})
    void anOwnerIsWatchedIfAnyOfItsNamesHasACopy(String copy) {
        VisitedNode node = new VisitedNode(traefik())
                .hears(FIRST, tcpClaim(Standing.SERVING), tcpClaim(MAIL, Standing.SERVING, 10))
                .hears(SECOND, tcpClaim(new PassthroughName(copy, PassthroughName.CLIENTS), Standing.SERVING, 10));

        assertThat(node.plan().requests().values())
                .extracting(PassthroughPortProber.Request::watched)
                .containsExactly(true, true);
    }

    @Test
    void onlyLocalContainersWithACopyAreWatched() {
        VisitedNode node = new VisitedNode(traefik().tcp("store", "").tcp("mail", MAIL_ROUTER))
                .hears(FIRST, tcpClaim(Standing.SERVING));

        assertThat(node.plan().watchedContainers()).containsExactly(new Endpoint("172.18.0.2", 6379));
    }

    @Test
    void aFormerOwnerClosesTheConnectionsThatAnotherNodeMayStillPassToIt() {
        assertThat(new VisitedNode(traefik()).hasGranted(THIRD, 0).router())
                .isEqualTo(new PassthroughRouters.Tcp(
                        "store.example.org:443", "HostSNI(`store.example.org`)", 1, "websecure", Optional.empty()));
    }

    @Test
    void aFormerOwnerPassesThoseConnectionsToTheNewOwner() {
        VisitedNode node = new VisitedNode(traefik()).hasGranted(THIRD, 0).hears(FIRST, tcpClaim(Standing.SERVING));

        assertThat(node.router().owner()).hasValue(edgeOf(FIRST));
    }

    @Test
    void aFormerOwnerAddsNoRouterToAnEntryPointWhoseServerSpeaksFirst() {
        VisitedNode node =
                new VisitedNode(traefik().tcp("ssh", "rule: 'HostSNI(`*`)', tls: null")).hasGranted(THIRD, 0);

        assertThat(node.outcome().routers().tcp()).isEmpty();
    }

    @Test
    void theRoutersNameTheirSyntaxOnlyForATraefikThatReadsOldRules() {
        assertThat(routerFile(traefik().readingOldRules())).contains("ruleSyntax");
        assertThat(routerFile(traefik())).doesNotContain("ruleSyntax");
    }

    @Test
    void aNodeHasPeersAsSoonAsTheFleetListsThemHeardOrNot() {
        PassthroughPeers alone =
                new PassthroughPeers(SELF, Set.of(), Map.of(), Map.of(), List.of(), UnavailablePassthroughCopies.NONE);

        assertThat(new VisitedNode(traefik()).plan().hasPeers()).isTrue();
        assertThat(new PassthroughPlan(traefik().names(), List.of(), alone).hasPeers())
                .isFalse();
    }

    private static String routerFile(NodeTraefik local) {
        return new VisitedNode(local)
                .hears(FIRST, tcpClaim(Standing.SERVING))
                .outcome()
                .routers()
                .text();
    }
}
