package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.CERTIFICATE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.WEBSECURE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.traefik;

import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.Kind;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of a node's routers become claims, and which stay local with a reason. */
class PassthroughRouteClassifierTest {
    private static void assertStaysLocalOnly(PassthroughRouteClassifier names, State state, String reason) {
        assertThat(names.claims()).extracting(PassthroughRoute::state).containsExactly(state);
        assertThat(names.kept()).isNotEmpty().allMatch(router -> router.reason().contains(reason));
    }

    @Test
    void theAllowlistOfATcpRouterIsClaimedAsAccessControl() {
        assertThat(traefik().tcp("store", "middlewares: [lan@docker]").names().claims())
                .flatExtracting(PassthroughRoute::accessControl)
                .containsExactly("ipallowlist 10.0.0.0/8");
    }

    @Test
    void aHostThatAsksForAClientCertificateIsClaimedWithAllItsPaths() {
        PassthroughRouteClassifier names = traefik()
                .https("store", CERTIFICATE + ", priority: 5")
                .https(
                        "admin",
                        CERTIFICATE + ", priority: 9, rule: 'Host(`store.example.org`) && PathPrefix(`/admin`)'")
                .names();

        assertThat(names.claims())
                .containsExactly(new PassthroughRoute(
                        STORE,
                        Kind.CLIENT_CERTIFICATE,
                        State.SERVING,
                        "admin@docker",
                        "",
                        9,
                        "websecure",
                        false,
                        Instant.EPOCH,
                        List.of(),
                        CopyPolicy.UNSAID));
        assertThat(names.kept()).isEmpty();
    }

    @Test
    void aHostWithTheDefaultTlsOptionsIsNotClaimed() {
        PassthroughRouteClassifier names = traefik().https("store", "").names();

        assertThat(names.claims()).isEmpty();
        assertThat(names.hasJudged("store@docker")).isFalse();
    }

    @Test
    void aHostWhoseRoutersDisagreeAboutTheCertificateStaysLocalOnly() {
        PassthroughRouteClassifier names = traefik()
                .https("store", CERTIFICATE)
                .https("public", "rule: 'Host(`store.example.org`) && PathPrefix(`/public`)'")
                .names();

        assertStaysLocalOnly(names, State.KEPT, "different TLS options");
        assertThat(names.kept())
                .extracting(LocalOnlyTcpRouter::router)
                .containsExactlyInAnyOrder("store@docker", "public@docker");
    }

    @Test
    void tcpRoutersOfOneNameMayHaveDifferentTlsOptions() {
        PassthroughRouteClassifier names =
                traefik().tcp("store", "").tcp("staff", CERTIFICATE).names();

        assertThat(names.claims()).extracting(PassthroughRoute::state).containsExactly(State.SERVING);
    }

    @Test
    void traefiksDashboardStaysLocalOnlyEvenBehindAClientCertificate() {
        PassthroughRouteClassifier names = traefik()
                .https("dashboard", CERTIFICATE + ", service: api@internal")
                .names();

        assertStaysLocalOnly(names, State.KEPT, "api@internal");
    }

    @Test
    void aHostThatEachNodeKeepsToItselfIsNotShared() {
        PassthroughRouteClassifier names = traefik()
                .tcp("logs", "rule: 'HostSNI(`logs.local.example.org`)'")
                .names();

        assertStaysLocalOnly(names, State.OWN, "each node has its own");
    }

    @Test
    void aNodeThatWritesNoRoutersSharesNoName() {
        assertStaysLocalOnly(traefik().tcp("store", "").withoutTemplate().names(), State.KEPT, "builtin:traefik-http");
    }

    @Test
    void aNameStaysLocalOnlyIfTheEntryPointForClientsTrustsNoNode() {
        PassthroughRouteClassifier names = traefik()
                .entryPoints("{name: websecure, address: ':443'}")
                .tcp("store", "")
                .names();

        assertStaysLocalOnly(names, State.KEPT, "websecure does not trust all nodes");
    }

    @Test
    void aSharedNameIsNotReportedForAnUntrustingEntryPointAtWhichItAlsoListens() {
        PassthroughRouteClassifier names = traefik()
                .entryPoints("{name: mail, address: ':25'}", WEBSECURE)
                .tcp("store", "entryPoints: [mail, websecure]")
                .names();

        assertThat(names.claims())
                .extracting(route -> route.name().port(), PassthroughRoute::state)
                .containsExactly(tuple(25, State.OWN), tuple(443, State.SERVING));
        assertThat(names.kept()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Host(`store.example.org`)", "Host(`*.example.org`)"})
    void aTcpRouterWhoseNameTraefikGivesToAnHttpRouterIsNotClaimed(String rule) {
        PassthroughRouteClassifier names =
                traefik().tcp("store", "").https("site", "rule: '" + rule + "'").names();

        assertThat(names.claims()).isEmpty();
        assertThat(names.kept())
                .extracting(LocalOnlyTcpRouter::router, LocalOnlyTcpRouter::reason)
                .containsExactly(
                        tuple("store@docker", "Traefik routes store.example.org to the HTTP router site@docker"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"store..example.org", "_store.example.org", "fd00::1", "{{ .Name }}.example.org"})
    void aServerNameThatIsNoHostNameIsNotClaimed(String host) {
        PassthroughRouteClassifier names =
                traefik().tcp("store", "rule: 'HostSNI(`" + host + "`)'").names();

        assertThat(names.claims()).isEmpty();
        assertThat(names.kept())
                .singleElement()
                .matches(router -> router.reason().endsWith("is not a fully qualified host name"));
    }

    @ParameterizedTest
    @CsvSource({"app, app, SERVING", "app, stopped, SERVING", "stopped, stopped, DOWN"})
    void aNameIsDownOnlyIfNoneOfItsRoutersHasAServer(String one, String other, State state) {
        PassthroughRouteClassifier names = traefik()
                .tcp("one", "service: " + one)
                .tcp("two", "service: " + other)
                .names();

        assertThat(names.claims()).extracting(PassthroughRoute::state).containsExactly(state);
    }

    @Test
    void anHttpRouterCountsAsJudgedOnlyIfItNamesAllItsHosts() {
        PassthroughRouteClassifier names = traefik()
                .https("store", CERTIFICATE)
                .https("wide", CERTIFICATE + ", rule: 'Host(`vault.example.org`) || HostRegexp(`^vault-`)'")
                .names();

        assertThat(names.hasJudged("store@docker")).isTrue();
        assertThat(names.hasJudged("wide@docker")).isFalse();
    }

    @Test
    void aTcpRouterDoesNotHideTheHttpRouterOfTheSameName() {
        PassthroughRouteClassifier names = traefik()
                .tcp("store", "")
                .https("store", "rule: 'Host(`shop.example.org`)'")
                .names();

        assertThat(names.hasJudged("store@docker")).isFalse();
    }

    @Test
    void aNodeListensForUdpOnlyIfAnEntryPointDoes() {
        assertThat(traefik().config().listensForUdp()).isFalse();
        assertThat(traefik()
                        .entryPoints(WEBSECURE, "{name: dns, address: ':53/udp'}")
                        .config()
                        .listensForUdp())
                .isTrue();
    }

    @Test
    void aBrokenRouterWithClientCertificatesClosesItsHostUnlessAWorkingOneHasIt() {
        NodeTraefik broken = traefik().https("store", CERTIFICATE + ", status: disabled");

        assertThat(broken.names().claims())
                .extracting(PassthroughRoute::kind, PassthroughRoute::state)
                .containsExactly(tuple(Kind.CLIENT_CERTIFICATE, State.KEPT));
        assertThat(broken.https("open", "").names().claims()).isEmpty();
    }
}
