package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.FIRST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SELF;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.THIRD;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.certificateClaim;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.tcpClaim;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.HOST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.traefik;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.Kind;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.State;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The routers that a node writes for a name, and the remedy that it shows while it closes the connections. */
class PassthroughRouterBuilderTest {
    private static final String CATCH_ALL = "rule: 'HostSNI(`*`)', priority: 50";
    private static final String WILDCARD = "rule: 'Host(`*.example.org`)', priority: 50";

    private static ClientSideNode hearing(NodeTraefik local, PassthroughRoute route) {
        return new ClientSideNode(local).hears(FIRST, route);
    }

    private static ClientSideNode besideAnOwner() {
        return hearing(traefik(), tcpClaim(State.SERVING));
    }

    private static List<PassthroughRouters.Misdirected> misdirected(NodeTraefik local, PassthroughRoute route) {
        return hearing(local, route).outcome().routers().misdirected();
    }

    private static void assertClosed(ClientSideNode node, String... reason) {
        assertThat(node.router().owner()).isEmpty();
        assertThat(node.shown().servedBy()).isEmpty();
        assertThat(node.shown().reason()).contains(reason);
    }

    @Test
    void connectionsAreClosedUntilTheOwnerIsProvenToBelieveTheClientsAddress() {
        assertClosed(
                besideAnOwner().lacksProofOf(FIRST),
                "no probe has confirmed that node1",
                "at 10.8.0.1:8443",
                "--entryPoints.https.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.9");
    }

    @Test
    void connectionsAreClosedWithoutADirectLinkToTheOwner() {
        assertClosed(
                besideAnOwner().lacksProofOf(FIRST).getsNoResponseFrom(FIRST),
                "node1 does not answer at 10.8.0.1:8443",
                "direct link");
    }

    @Test
    void connectionsAreClosedUntilTheOwnerHasAgreed() {
        assertClosed(besideAnOwner().lacksLeaseOf(FIRST), "the Outrider of node1 has not agreed");
    }

    @Test
    void connectionsAreClosedIfTheyCouldPassAFourthNode() {
        assertClosed(besideAnOwner().hasGranted(THIRD, 1), "node3 may still pass", "at most three nodes");
    }

    @Test
    void aPassthroughRouterRanksAgainstALocalCatchAllAsOnOneHost() {
        NodeTraefik local = traefik().tcp("rest", CATCH_ALL);

        assertThat(hearing(local, tcpClaim(STORE, State.SERVING, 10)).router().priority())
                .isLessThan(50);
        assertThat(hearing(local, tcpClaim(STORE, State.SERVING, 90)).router().priority())
                .isGreaterThan(50);
    }

    @Test
    void aHostWithAClientCertificateOutranksEveryTcpRouter() {
        ClientSideNode node = hearing(traefik().tcp("rest", CATCH_ALL), certificateClaim(State.SERVING));

        assertThat(node.router().priority()).isGreaterThan(50);
    }

    @Test
    void aCopyOutranksTheLocalRouterThatYieldsToIt() {
        ClientSideNode node =
                hearing(traefik().tcp("store", "service: stopped, priority: 500"), tcpClaim(State.SERVING));

        assertThat(node.router().priority()).isGreaterThan(500);
    }

    @Test
    void aLocalContainerThatSeemsDownKeepsTheNameUntilACopyCanTakeIt() {
        ClientSideNode node = hearing(
                        traefik().tcp("store", "service: stopped, priority: 500"), tcpClaim(State.SERVING))
                .lacksLeaseOf(FIRST);

        assertThat(node.router().priority()).isLessThan(500);
        assertThat(node.shown().servedBy()).hasValue(SELF);
    }

    @Test
    void aRequestForAPassthroughHostOverAReusedConnectionGets421() {
        PassthroughRouters.Misdirected router =
                new PassthroughRouters.Misdirected("store.example.org:443", HOST, "", 2, "websecure");

        assertThat(misdirected(traefik(), tcpClaim(State.SERVING))).containsExactly(router);
        assertThat(misdirected(traefik(), certificateClaim(State.SERVING))).containsExactly(router);
    }

    /** Returns the claim of a router with client certificates and the priority 40, as a peer reads it. */
    private static PassthroughRoute reported(String release, String condition) {
        String keys = "%s, priority: 40, rule: 'Host(`%s`) && %s'".formatted(NodeTraefik.CERTIFICATE, HOST, condition);
        PassthroughRouteClassifier names =
                traefik().release(release).https("store", keys).names();
        ObjectNode report =
                PassthroughReportJson.write(PassthroughReport.NONE.with(List.copyOf(names.claims()), List.of()));
        return PassthroughReportJson.read(report).claims().getFirst();
    }

    private static NodeTraefik withCatchAlls() {
        return traefik()
                .https("rest", "rule: 'PathPrefix(`/`)', priority: 5")
                .https("known", "rule: 'PathPrefix(`/.well-known`)', priority: 900");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.7.13 | Path(`/api`)     | Path(`/api`) | 6
            3.6.21 | Path(`/api`)     | Path(`/api`) | 6
            3.7.1  | Path(`/api`)     | ''           | 901
            3.6.12 | Path(`/api`)     | ''           | 901
            dev    | Path(`/api`)     | ''           | 901
            3.7.13 | Method(`POST`)   | ''           | 901
            3.7.13 | Path(`/{{api}}`) | ''           | 901
            """)
    void aCatchAllKeepsOnlyTheRequestsThatTheOwnersTraefikCertainlyLeavesIt(
            String release, String rule, String condition, int priority) {
        assertThat(misdirected(withCatchAlls(), reported(release, rule)))
                .containsExactly(
                        new PassthroughRouters.Misdirected(STORE.toString(), HOST, condition, priority, "websecure"));
    }

    @Test
    void aNodeThatEndsTheHostsOwnConnectionsRefusesAllItsRequests() {
        NodeTraefik withQuic = withCatchAlls().entryPoints("{name: websecure, address: ':443', http3: {}}");

        assertThat(List.of(withQuic, withCatchAlls().https("sites", WILDCARD)))
                .allSatisfy(local -> assertThat(misdirected(local, reported("3.7.13", "Path(`/api`)")))
                        .containsExactly(
                                new PassthroughRouters.Misdirected(STORE.toString(), HOST, "", 901, "websecure")));
    }

    @Test
    void theOwnerOfATcpRouterAnswers421Too() {
        assertThat(new ClientSideNode(traefik().tcp("store", ""))
                        .outcome()
                        .routers()
                        .misdirected())
                .singleElement()
                .matches(router -> router.host().equals(HOST));
    }

    @Test
    void aSilentOwnerWithClientCertificatesIsNotReplacedByATcpRouter() {
        ClientSideNode node = hearing(traefik(), certificateClaim(State.SERVING))
                .hears(ClientSideNode.SECOND, tcpClaim(State.SERVING))
                .getsNoResponseFrom(FIRST);

        assertThat(node.shown().servedBy()).hasValue(FIRST);
    }

    @Test
    void aNameThatIsPassedOnlyForSomeConnectionsGetsNo421() {
        PassthroughRoute route = new PassthroughRoute(
                STORE,
                Kind.TCP,
                State.SERVING,
                "store@docker",
                "ALPN(`imap`)",
                10,
                "https",
                false,
                Instant.EPOCH,
                List.of(),
                CopyPolicy.UNSAID);

        assertThat(hearing(traefik(), route).router().rule())
                .isEqualTo("HostSNI(`store.example.org`) && (ALPN(`imap`))");
        assertThat(misdirected(traefik(), route)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVING", "DOWN", "KEPT"})
    void aWildcardRouterDoesNotServeAHostThatAsksForAClientCertificate(State state) {
        assertThat(misdirected(traefik().https("sites", WILDCARD), certificateClaim(state)))
                .singleElement()
                .matches(router -> router.host().equals(HOST) && router.priority() > 50);
    }

    @Test
    void aWildcardRouterServesTheNameOfAnotherNodesTcpRouter() {
        assertThat(misdirected(traefik().https("sites", WILDCARD), tcpClaim(State.SERVING)))
                .isEmpty();
    }

    @Test
    void aLocalRouterThatNamesTheHostGetsNo421() {
        assertThat(misdirected(traefik().https("store", ""), certificateClaim(State.SERVING)))
                .isEmpty();
    }

    @Test
    void anEntryPointWhoseServerSpeaksFirstGetsNo421Router() {
        assertThat(misdirected(traefik().tcp("ssh", CATCH_ALL + ", tls: null"), certificateClaim(State.SERVING)))
                .isEmpty();
    }

    @Test
    void aRemovedNodeCannotPassConnectionsToAProtectedName() {
        ClientSideNode restricted = new ClientSideNode(
                traefik().tcp("store", "priority: 10, rule: 'HostSNI(`" + HOST + "`) && ClientIP(`10.0.0.0/8`)'"));
        ClientSideNode open = new ClientSideNode(traefik().tcp("store", "priority: 10"));

        assertThat(restricted.hasRemoved("10.8.0.7").outcome().routers().tcp())
                .filteredOn(router -> router.priority() > 10)
                .singleElement()
                .satisfies(router -> {
                    assertThat(router.rule()).isEqualTo("HostSNI(`store.example.org`) && (ClientIP(`10.8.0.7`))");
                    assertThat(router.owner()).isEmpty();
                });
        assertThat(open.hasRemoved("10.8.0.7").router().priority()).isLessThan(10);
    }

    @Test
    void anOwnerShowsTheNameThatItShares() {
        assertThat(new ClientSideNode(traefik().tcp("store", "")).shown())
                .isEqualTo(new PassthroughStatus(
                        STORE, Kind.TCP, "HostSNI(`store.example.org`)", List.of(SELF), Optional.of(SELF), ""));
    }

    @Test
    void aNameThatStaysLocalOnlyIsShownOnlyIfAnotherNodeHasItToo() {
        NodeTraefik local = traefik().tcp("store", "onlyFrom: office");

        assertThat(new ClientSideNode(local).outcome().names()).isEmpty();
        assertThat(hearing(local, tcpClaim(State.SERVING)).shown().servedBy()).hasValue(SELF);
    }
}
