package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node does with another node's TCP router, where the two Traefiks are set up unalike. */
class PassthroughPlanTest {
    private static final NodeName OWNER = new NodeName("owner");
    private static final NodeName SELF = new NodeName("self");
    private static final String TRUSTS = "proxyProtocol: {trustedIPs: [10.8.0.0/24]}";
    private static final String DB = "{name: db, address: ':5432', " + TRUSTS + "}";
    private static final String STORE =
            "rule: 'HostSNI(`store.example.org`)', tls: {passthrough: true}, entryPoints: [db]";

    private static final PassthroughSharingPolicy POLICY = new PassthroughSharingPolicy() {
        @Override
        public CopyPolicy copyPolicy(String host) {
            return CopyPolicy.UNSAID;
        }

        @Override
        public Optional<String> whyOwn(String host) {
            return Optional.empty();
        }

        @Override
        public boolean needsOwnersTls(Router router) {
            return router.hasOwnTlsOptions();
        }

        @Override
        public Optional<String> whyUntrusted(EntryPoint entryPoint) {
            return Optional.of("untrusted")
                    .filter(_ -> entryPoint.proxyProtocol().trustedIps().isEmpty());
        }

        @Override
        public boolean writesRouters() {
            return true;
        }
    };

    /** A Traefik with that entry point, and a TCP router with those keys if there are any. */
    private static PassthroughRouteClassifier traefik(String entryPoint, String router) {
        TraefikConfig config = ApiConfigParser.read(
                list("[" + entryPoint + "]"),
                ApiConfigParser.Lists.EMPTY,
                new ApiConfigParser.Lists(
                        list(router.isEmpty() ? "[]" : "[{name: app@docker, service: app, " + router + "}]"),
                        list("[{name: app@docker, loadBalancer: {servers: [{address: '172.18.0.2:5432'}]}}]"),
                        List.of()),
                Optional.empty());
        return new PassthroughRouteClassifier(config, Optional.empty(), Optional.empty(), POLICY);
    }

    private static List<JsonNode> list(String yaml) {
        try {
            return new YAMLMapper().readTree(yaml).valueStream().toList();
        } catch (IOException wrong) {
            throw new UncheckedIOException(wrong);
        }
    }

    private static ObjectNode json(PassthroughRouteClassifier owner) {
        return PassthroughReportJson.write(new PassthroughReport(List.copyOf(owner.claims()), PassthroughLeases.NONE));
    }

    /** The outcome when the hop is proven, and the owner has granted all that this node asks for. */
    private static PassthroughPlan.Outcome outcome(PassthroughRouteClassifier classifier, JsonNode reported) {
        List<PassthroughRoute> claims = PassthroughReportJson.read(reported).claims();
        PassthroughLeases asked = PassthroughLeases.NONE.next(
                plan(classifier, claims, PassthroughLeases.NONE).input(0), Instant.EPOCH);
        Set<PassthroughName> names = claims.stream().map(PassthroughRoute::name).collect(Collectors.toSet());
        PassthroughLeases granted = PassthroughLeases.NONE.next(
                new PassthroughLeases.Input(OWNER, Map.of(), names, Map.of(SELF, asked), 0), Instant.EPOCH);
        PassthroughPlan plan = plan(classifier, claims, granted);
        return plan.outcome(
                asked, new PassthroughPortProber.Results(plan.requests().keySet(), Set.of()), Set.of());
    }

    private static PassthroughPlan plan(
            PassthroughRouteClassifier classifier, List<PassthroughRoute> claims, PassthroughLeases leases) {
        PassthroughPeers.Peer owner = new PassthroughPeers.Peer(
                Optional.of(new Endpoint("10.8.0.1", 443)), new PassthroughReport(claims, leases), Set.of(), "", true);
        return new PassthroughPlan(
                classifier,
                List.copyOf(classifier.claims()),
                new PassthroughPeers(
                        SELF,
                        Set.of(OWNER),
                        Map.of(OWNER, owner),
                        Map.of(),
                        List.of(),
                        UnavailablePassthroughCopies.NONE));
    }

    private static void assertClosed(PassthroughPlan.Outcome outcome, String reason) {
        assertThat(outcome.routers().tcp())
                .singleElement()
                .matches(router -> router.owner().isEmpty());
        assertThat(outcome.names().getFirst().reason()).contains(reason);
    }

    @Test
    void theConnectionsGoToTheSamePortOfTheOwner() {
        PassthroughPlan.Outcome outcome =
                outcome(traefik("{name: sql, address: ':5432'}", ""), json(traefik(DB, STORE)));

        assertThat(outcome.routers().tcp())
                .containsExactly(new PassthroughRouters.Tcp(
                        "store.example.org:5432",
                        "HostSNI(`store.example.org`)",
                        1,
                        "sql",
                        Optional.of(new Endpoint("10.8.0.1", 5432))));
    }

    @Test
    void anEntryPointWhoseServerSpeaksFirstGetsNoRouter() {
        PassthroughPlan.Outcome outcome =
                outcome(traefik(DB, "rule: 'HostSNI(`*`)', entryPoints: [db]"), json(traefik(DB, STORE)));

        assertThat(outcome.routers().isEmpty()).isTrue();
        assertThat(outcome.routers().misdirected()).isEmpty();
        assertThat(outcome.names().getFirst().reason()).contains("without TLS");
    }

    @Test
    void anEntryPointAtAPrivateAddressIsNotOpenedByAPublicOne() {
        JsonNode reported = json(traefik(DB.replace(":5432", "10.8.0.1:5432"), STORE));

        assertClosed(outcome(traefik(DB, ""), reported), "bound to a private address");
        assertThat(outcome(traefik(DB.replace(":5432", "10.8.0.2:5432"), ""), reported)
                        .names()
                        .getFirst()
                        .servedBy())
                .hasValue(OWNER);
    }

    @Test
    void aNodeWhoseClientsCanChooseTheirAddressPassesNothingOn() {
        PassthroughRouteClassifier classifier =
                traefik("{name: db, address: ':5432', proxyProtocol: {insecure: true}}", "");

        assertClosed(outcome(classifier, json(traefik(DB, STORE))), "proxyProtocol.insecure");
    }

    @Test
    void aRouterWithAnUnknownKeyStaysLocalOnly() {
        PassthroughRouteClassifier owner = traefik(DB, STORE + ", onlyFrom: office");

        assertThat(owner.kept())
                .singleElement()
                .matches(router -> router.reason().contains("onlyFrom"));
        assertClosed(outcome(traefik(DB, ""), json(owner)), "keeps it local only");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: db, address: '127.0.0.1:5432', proxyProtocol: {trustedIPs: [10.8.0.0/24]}} | loopback
            {name: db, address: ':5432'} | untrusted
            {name: db, address: '10.8.0.1:5432'}, {name: other, address: '203.0.113.1:5432'} | another entry point
            """)
    void anEntryPointThatIsNotMeantForTheNodesKeepsItsRouters(String entryPoints, String reason) {
        PassthroughRouteClassifier owner = traefik(entryPoints, STORE);

        assertThat(owner.kept())
                .singleElement()
                .matches(router -> router.reason().contains(reason));
        assertThat(outcome(traefik(DB, ""), json(owner)).routers().isEmpty()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            condition ; ALPN(`h2`)) || (HostSNI(`*`)
            condition ; HostSNI(`bank.example.org`)
            condition ; ALPN(`{{ env "KEY" }}`)
            condition ; ClientIP(
            kind      ; quic
            standing  ; leased
            only_from ; office
            """)
    void aClaimThatIsNotUnderstoodIsClosedAndAddsNoTextToTheFile(String key, String value) {
        ObjectNode reported = json(traefik(DB, STORE));
        ((ObjectNode) reported.at("/claims/0")).put(key, value);

        PassthroughPlan.Outcome outcome = outcome(traefik(DB, ""), reported);

        assertClosed(outcome, "keeps it local only");
        assertThat(outcome.routers().tcp().getFirst().rule()).isEqualTo("HostSNI(`store.example.org`)");
    }

    @Test
    void theOwnerClosesWhatItsOwnRouterNoLongerTakes() {
        PassthroughPlan.Outcome outcome =
                outcome(traefik(DB, STORE + ", priority: 1"), JsonNodeFactory.instance.objectNode());

        assertThat(outcome.routers().tcp())
                .singleElement()
                .matches(router -> router.owner().isEmpty() && router.priority() < 0);
    }

    @Test
    void leasesAndProofsAreReadBackAsTheyWereStored(@TempDir Path directory) throws IOException {
        PassthroughLease lease = new PassthroughLease(new PassthroughName("store.example.org", 443), OWNER, 7, 1);
        PassthroughStateFile.Content content = new PassthroughStateFile.Content(
                new PassthroughLeases(9, List.of(lease), List.of(lease.atMost(0)), List.of(lease), 8),
                Set.of(new PassthroughPortProber.Port(new Endpoint("fd00::1", 8443), 443)));

        PassthroughStateFile.in(directory).write(content);

        assertThat(PassthroughStateFile.in(directory).read()).isEqualTo(content);
    }
}
