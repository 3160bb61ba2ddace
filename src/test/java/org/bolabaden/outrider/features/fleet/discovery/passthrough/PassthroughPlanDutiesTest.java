package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.FIRST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SECOND;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SELF;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.THIRD;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.edgeOf;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.tcpClaim;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.wayTo;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.HOST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.TRUSTS;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.WEBSECURE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.traefik;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.State;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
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
        ClientSideNode node = new ClientSideNode(
                        traefik().tcp("store", "").tcp("mail", MAIL_ROUTER + ", onlyFrom: office"))
                .hears(
                        FIRST,
                        tcpClaim(new PassthroughName("queue.example.org", PassthroughName.CLIENTS), State.SERVING, 10));

        assertThat(node.plan().input(0).claimed()).containsExactly(STORE);
    }

    @Test
    void otherNodesCanProveTheirHopOnlyAtEntryPointsWithASharedName() {
        ClientSideNode node = new ClientSideNode(traefik()
                .entryPoints(WEBSECURE, "{name: db, address: ':5432', " + TRUSTS + "}")
                .tcp("store", "entryPoints: [db]"));

        assertThat(node.outcome().routers().probeEntryPoints()).isEqualTo(Map.of(5432, "db"));
    }

    @Test
    void theHopToACopyIsProvenBeforeTheLocalContainerStops() {
        ClientSideNode node = new ClientSideNode(traefik().tcp("store", "")).hears(FIRST, tcpClaim(State.SERVING));

        assertThat(node.plan().requests()).containsOnlyKeys(wayTo(FIRST));
    }

    @Test
    void noHopIsProvenForANameThatCannotBePassedOn() {
        ClientSideNode node = new ClientSideNode(traefik())
                .hears(FIRST, tcpClaim(State.KEPT))
                .hears(SECOND, tcpClaim(new PassthroughName(HOST, 5432), State.SERVING, 10));

        assertThat(node.plan().requests()).isEmpty();
    }

    @Test
    void anOwnerWithoutACopyIsNotWatched() {
        ClientSideNode node = new ClientSideNode(traefik()).hears(FIRST, tcpClaim(State.SERVING));

        assertThat(node.plan().requests().values())
                .extracting(PassthroughPortProber.Request::watched)
                .containsExactly(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail.example.org", "store.example.org"})
    void anOwnerIsWatchedIfAnyOfItsNamesHasACopy(String copy) {
        ClientSideNode node = new ClientSideNode(traefik())
                .hears(FIRST, tcpClaim(State.SERVING), tcpClaim(MAIL, State.SERVING, 10))
                .hears(SECOND, tcpClaim(new PassthroughName(copy, PassthroughName.CLIENTS), State.SERVING, 10));

        assertThat(node.plan().requests().values())
                .extracting(PassthroughPortProber.Request::watched)
                .containsExactly(true, true);
    }

    @Test
    void onlyLocalContainersWithACopyAreWatched() {
        ClientSideNode node = new ClientSideNode(traefik().tcp("store", "").tcp("mail", MAIL_ROUTER))
                .hears(FIRST, tcpClaim(State.SERVING));

        assertThat(node.plan().watchedContainers()).containsExactly(new Endpoint("172.18.0.2", 6379));
    }

    @Test
    void aFormerOwnerClosesTheConnectionsThatAnotherNodeMayStillPassToIt() {
        assertThat(new ClientSideNode(traefik()).hasGranted(THIRD, 0).router())
                .isEqualTo(new PassthroughRouters.Tcp(
                        "store.example.org:443", "HostSNI(`store.example.org`)", 1, "websecure", Optional.empty()));
    }

    @Test
    void aFormerOwnerPassesThoseConnectionsToTheNewOwner() {
        ClientSideNode node = new ClientSideNode(traefik()).hasGranted(THIRD, 0).hears(FIRST, tcpClaim(State.SERVING));

        assertThat(node.router().owner()).hasValue(edgeOf(FIRST));
    }

    @Test
    void aFormerOwnerAddsNoRouterToAnEntryPointWhoseServerSpeaksFirst() {
        ClientSideNode node =
                new ClientSideNode(traefik().tcp("ssh", "rule: 'HostSNI(`*`)', tls: null")).hasGranted(THIRD, 0);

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

        assertThat(new ClientSideNode(traefik()).plan().hasPeers()).isTrue();
        assertThat(new PassthroughPlan(traefik().names(), List.of(), alone).hasPeers())
                .isFalse();
    }

    private static String routerFile(NodeTraefik local) {
        return new ClientSideNode(local)
                .hears(FIRST, tcpClaim(State.SERVING))
                .outcome()
                .routers()
                .text();
    }
}
