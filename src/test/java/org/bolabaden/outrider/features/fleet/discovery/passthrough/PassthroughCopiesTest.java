package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.config.routes.CopyPolicy.ONE_AT_A_TIME;
import static org.bolabaden.outrider.core.config.routes.CopyPolicy.SINGLE;
import static org.bolabaden.outrider.core.config.routes.CopyPolicy.UNSAID;
import static org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status.DOWN;
import static org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status.UNVERIFIED;
import static org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status.UP;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.FIRST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SECOND;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SELF;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.certificateClaim;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.edgeOf;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.tcpClaim;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.CERTIFICATE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.HOST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.traefik;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughCopies.Copy;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.Kind;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.State;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.junit.jupiter.api.Test;

/** Which copy of a passthrough name gets the connections, and what the status and a drain learn of each. */
class PassthroughCopiesTest {
    private static final String REFUSING = "its container does not accept connections";

    private static ClientSideNode withoutACopy() {
        return new ClientSideNode(traefik());
    }

    private static ClientSideNode withACopy() {
        return new ClientSideNode(traefik().tcp("store", "priority: 10"));
    }

    private static PassthroughRoute claim(Kind kind, String router, int priority, CopyPolicy copyPolicy) {
        return new PassthroughRoute(
                STORE, kind, State.SERVING, router, "", priority, "https", false, Instant.EPOCH, List.of(), copyPolicy);
    }

    private static PassthroughRoute copy(CopyPolicy copyPolicy) {
        return claim(Kind.TCP, "store@docker", 10, copyPolicy);
    }

    private static ClientSideNode electing(ClientSideNode node, CopyPolicy copyPolicy, ServiceTurn active) {
        HolderOutcome.Decision decision =
                new HolderOutcome.Decision(copyPolicy, "", Map.of(), Optional.of(active), List.of(FIRST, SECOND, SELF));
        return node.has(
                new HolderOutcome(Map.of(ClaimedPlace.passthrough(HOST, STORE.port()), decision)),
                OneAtATimeRelays.NONE,
                Set.of());
    }

    private static PassthroughCopies replicas(ClientSideNode node) {
        List<PassthroughCopies> all = node.outcome().copies();
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    @Test
    void onlyTheCopyThatGetsTheConnectionsIsInUse() {
        ClientSideNode node = withoutACopy().hears(FIRST, copy(UNSAID)).hears(SECOND, copy(UNSAID));

        assertThat(replicas(node).all())
                .containsExactly(
                        new Copy(FIRST, UP, false, true, true, "node1 reports its router store@docker"),
                        new Copy(SECOND, UP, false, false, false, "node2 reports its router store@docker"));
    }

    @Test
    void aCopyIsDownIfItsContainerOrItsTraefikIs() {
        ClientSideNode node = withACopy()
                .hears(FIRST, tcpClaim(State.DOWN))
                .hears(SECOND, copy(UNSAID))
                .getsNoResponseFrom(SECOND);

        assertThat(replicas(node).all())
                .containsExactly(
                        new Copy(SELF, UP, false, true, true, "Traefik has loaded its router store@docker"),
                        new Copy(FIRST, DOWN, false, false, false, REFUSING),
                        new Copy(SECOND, DOWN, false, false, false, "the Traefik of node2 does not answer"));
    }

    @Test
    void aCopyServesForTheStoppedLocalCopy() {
        ClientSideNode node = new ClientSideNode(traefik().tcp("store", "service: stopped")).hears(FIRST, copy(UNSAID));

        assertThat(replicas(node).all().getFirst()).isEqualTo(new Copy(SELF, DOWN, false, false, false, REFUSING));
        assertThat(replicas(node).all())
                .filteredOn(Copy::serves)
                .map(Copy::node)
                .containsExactly(FIRST);
    }

    @Test
    void aDrainedCopyLosesTheConnectionsAndIsNotDown() {
        ClientSideNode node = withoutACopy()
                .hears(FIRST, copy(UNSAID))
                .hears(SECOND, copy(UNSAID))
                .drains(FIRST);

        assertThat(node.router().owner()).contains(edgeOf(SECOND));
        assertThat(replicas(node).all().getFirst())
                .isEqualTo(new Copy(FIRST, UP, true, false, false, "node1 reports its router store@docker"));
    }

    @Test
    void aCopyWhoseNodeHasNotAgreedIsUnverified() {
        ClientSideNode node = withoutACopy().hears(FIRST, copy(UNSAID)).lacksLeaseOf(FIRST);

        assertThat(replicas(node).all()).singleElement().satisfies(copy -> {
            assertThat(copy.status()).isEqualTo(UNVERIFIED);
            assertThat(copy.why()).contains("has not agreed");
        });
    }

    @Test
    void aCopyThatStaysLocalOnlyIsNotListed() {
        ClientSideNode localOnly =
                new ClientSideNode(traefik().tcp("store", "onlyFrom: office")).hears(FIRST, copy(UNSAID));

        assertThat(localOnly.outcome().copies()).isEmpty();
        assertThat(replicas(withACopy().hears(FIRST, tcpClaim(State.KEPT))).all())
                .map(Copy::node)
                .containsExactly(SELF);
    }

    @Test
    void theElectedCopyGetsTheConnectionsAlthoughAnotherComesFirst() {
        ClientSideNode node = withACopy().hears(FIRST, copy(ONE_AT_A_TIME)).hears(SECOND, copy(ONE_AT_A_TIME));

        electing(node, ONE_AT_A_TIME, ServiceTurn.of(SECOND));
        assertThat(node.router().owner()).contains(edgeOf(SECOND));

        electing(node, ONE_AT_A_TIME, ServiceTurn.of(SELF));
        assertThat(node.shown().servedBy()).contains(SELF);
    }

    @Test
    void theLocalStandbyStaysClosedWhileTheElectedCopyIsOutOfReach() {
        ClientSideNode node = withACopy().hears(FIRST, copy(ONE_AT_A_TIME)).lacksLeaseOf(FIRST);

        electing(node, ONE_AT_A_TIME, ServiceTurn.of(FIRST));

        assertThat(node.router().owner()).isEmpty();
        assertThat(node.router().priority()).isGreaterThan(10);
        assertThat(node.shown().reason()).contains("has not agreed");
        assertThat(replicas(node).all()).noneMatch(Copy::chosen);
        assertThat(replicas(node).outOfTurn()).isEmpty();
    }

    @Test
    void noCopyStandsInForASingleOneThatHasNoRouter() {
        ClientSideNode node = electing(withACopy().hears(FIRST, copy(SINGLE)), SINGLE, ServiceTurn.of(SECOND));

        assertThat(node.shown().servedBy()).isEmpty();
        assertThat(node.shown().reason()).isEqualTo("the active copy on node2 is not serving this host name now");
    }

    @Test
    void withoutACopyInTurnTheNameIsClosedWithTheTurnsReason() {
        ClientSideNode node = withACopy().hears(FIRST, copy(ONE_AT_A_TIME));

        electing(node, ONE_AT_A_TIME, ServiceTurn.none("no quorum"));

        assertThat(node.shown().servedBy()).isEmpty();
        assertThat(node.shown().reason()).isEqualTo("no quorum");
    }

    @Test
    void beforeAnyTurnTheLocalCopyYieldsToAnEarlierOneThatItCanReach() {
        ClientSideNode node = withACopy().hears(FIRST, claim(Kind.TCP, "store@docker", 20, ONE_AT_A_TIME));
        assertThat(node.shown().servedBy()).contains(FIRST);

        node.lacksLeaseOf(FIRST);
        assertThat(node.shown().servedBy()).contains(SELF);
        assertThat(replicas(node).outOfTurn()).get().asString().contains("has not agreed");

        assertThat(replicas(node.getsNoResponseFrom(FIRST)).outOfTurn()).isEmpty();
    }

    @Test
    void aLocalCopyWithClientCertificatesServesOutOfTurnAndSaysSo() {
        ClientSideNode node = new ClientSideNode(traefik().https("store", CERTIFICATE + ", priority: 10"))
                .hears(FIRST, claim(Kind.CLIENT_CERTIFICATE, "store@docker", 20, ONE_AT_A_TIME));

        assertThat(node.shown().servedBy()).contains(SELF);
        assertThat(replicas(node).outOfTurn()).get().asString().contains("mTLS host", "the copy on node1");
    }

    @Test
    void nodesWithDifferentPathsOfAHostWithClientCertificatesAreNamed() {
        ClientSideNode node = withoutACopy().hears(FIRST, certificateClaim(State.SERVING));
        assertThat(replicas(node.hears(SECOND, certificateClaim(State.SERVING))).split())
                .isEmpty();

        node.hears(SECOND, claim(Kind.CLIENT_CERTIFICATE, "api@docker", 40, UNSAID));

        assertThat(replicas(node).split())
                .contains("node1 has the router store@docker, and node2 has the router api@docker");
    }
}
