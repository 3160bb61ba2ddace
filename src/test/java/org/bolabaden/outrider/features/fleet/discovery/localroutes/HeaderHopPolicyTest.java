package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a route needs of a hop on which its owner sees a node in place of the client. */
class HeaderHopPolicyTest {
    private static final String HOST = "Host(`a.example.org`)";
    private static final String TRUSTING = "forwardedHeaders: {trustedIPs: [10.8.0.0/24]}";
    private static final String MIDDLEWARES = """
        - {name: basic@docker, basicAuth: {users: [x]}}
        - {name: zip@docker, compress: {}}
        - {name: limit@docker, rateLimit: {average: 5}}
        - {name: nodes@docker, ipAllowList: {sourceRange: [10.8.0.0/24]}}
        - {name: private@docker, ipWhiteList: {sourceRange: [10.0.0.0/8]}}
        - {name: office@docker, ipAllowList: {sourceRange: [192.0.2.0/24]}}
        - {name: depth@docker, ipAllowList: {sourceRange: [10.8.0.0/24], ipStrategy: {depth: 1}}}
        - {name: past@docker, ipAllowList: {sourceRange: [192.0.2.0/24], ipStrategy: {excludedIPs: [10.8.0.0/24]}}}
        - {name: sso@docker, forwardAuth: {address: "http://sso"}}
        - {name: told@docker, forwardAuth: {address: "http://sso", trustForwardHeader: true}}
        - {name: bans@docker, plugin: {bouncer: {}}}
        - {name: novel@docker, geoBlock: {allow: [de]}}
        - {name: newer@docker, basicAuth: {users: [x], spareNetworks: [10.0.0.0/8]}}
        - {name: chained@docker, chain: {middlewares: [zip, sso]}}
        """;
    private static final String SERVICES = """
        - {name: app@docker, loadBalancer: {servers: [{url: "http://app"}]}}
        - {name: listed@docker, middlewares: [nodes], loadBalancer: {servers: [{url: "http://app"}]}}
        - {name: mixed@docker, weighted: {services: [{name: app}, {name: listed}]}}
        - {name: newer@docker, loadBalancer: {servers: [{url: "http://app"}], onlyFrom: [10.0.0.0/8]}}
        """;

    private String secure = "";
    private String otherEntryPoints = "";
    private List<String> harmless = List.of();

    private static String router(String name, String rule, String more) {
        return "- {name: %s@docker, rule: '%s', tls: {}, %s%s}%n"
                .formatted(
                        name,
                        rule,
                        more.contains("entryPoints") || more.contains("parentRefs") ? "" : "entryPoints: [websecure], ",
                        more);
    }

    private RouterSharingRules.Judged judge(String... routers) {
        TraefikConfig config = Configs.api(
                "- {name: websecure, address: ':443', %s}%n%s".formatted(secure, otherEntryPoints),
                String.join("", routers),
                SERVICES,
                MIDDLEWARES);
        DiscoveryRules rules = new DiscoveryRules(List.of(), harmless, DiscoveryRules.ALL.schedule(), Map.of());
        return new RouterSharingRules(TestRoutes.HERE, rules, TestRoutes.NODES)
                .judge(
                        config,
                        NodePublicEntryPoints.find(
                                URI.create("https://10.8.0.1"), NodeSettings.Traefik.DEFAULT, config.entryPoints()),
                        TestRoutes.NOW);
    }

    /** Of the route of the router {@code app}. */
    private HeaderHopRequirements needs(String... routers) {
        return judge(routers).shared().stream()
                .filter(route -> route.router().equals("app@docker"))
                .map(TestRoutes::needs)
                .findFirst()
                .orElseThrow();
    }

    private HeaderHopRequirements behind(String middlewares) {
        return needs(router("app", HOST, "service: app, middlewares: [" + middlewares + "]"));
    }

    @Test
    void whatNeverLooksAtAnAddressNeedsNothing() {
        assertThat(behind("basic, zip, limit")).isEqualTo(HeaderHopRequirements.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sso            | false | sso@docker would tell its auth server a node's address",
                "told           | false | told@docker would tell its auth server",
                "chained        | false | sso@docker",
                "bans           | false | bans@docker is a plugin",
                "novel          | false | novel@docker",
                "newer          | false | basicAuth.spareNetworks",
                "missing        | false | missing@docker",
                "past           | false | past@docker reads X-Forwarded-For",
                "depth          | true  | depth@docker reads X-Forwarded-For",
                "office         | true  | does not allow all nodes",
                "nodes, private | true  | not the same for all"
            })
    void whatMayJudgeByAddressNeedsTheClientsOwnAndIsNamed(String middlewares, boolean certain, String cause) {
        HeaderHopRequirements requirements = behind(middlewares);

        assertThat(requirements.ownerOnly()).isTrue();
        assertThat(requirements.certain()).isEqualTo(certain);
        assertThat(requirements.cause()).contains(cause);
    }

    @Test
    void oneListThatLetsTheNodesInIsAppliedByTheFirstNodeWhereverItStands() {
        HeaderHopRequirements repeated = HeaderHopRequirements.NONE.allowing(List.of("10.8.0.0/24"));

        assertThat(behind("nodes")).isEqualTo(repeated);
        assertThat(needs(router("app", HOST, "service: listed"))).isEqualTo(repeated);
    }

    @Test
    void aListOnOneOfSeveralChainsCannotBeAppliedByTheFirstNode() {
        assertThat(needs(router("app", HOST, "service: mixed")).ownerOnly()).isTrue();
        assertThat(needs(
                                router("app", HOST, "middlewares: []"),
                                router(
                                        "admin",
                                        "PathPrefix(`/admin`)",
                                        "parentRefs: [app], service: app, middlewares: [nodes]"),
                                router("rest", "PathPrefix(`/`)", "parentRefs: [app], service: app"))
                        .ownerOnly())
                .isTrue();
    }

    @Test
    void aKeyThatIsNotKnownCountsInEveryPart() {
        assertThat(needs(router("app", HOST, "service: newer")).cause()).contains("newer@docker", "onlyFrom");
        assertThat(needs(router("app", HOST, "service: app, onlyFrom: x")).cause())
                .contains("app@docker", "onlyFrom");
        secure = "http: {onlyFrom: x}";
        assertThat(behind("").cause()).contains("websecure", "onlyFrom");
    }

    @Test
    void aLoginThatIsToldTheClientsAddressNeedsOnlyTheHeader() {
        secure = TRUSTING;

        assertThat(behind("told").level()).isEqualTo(HeaderHopRequirements.Level.FORWARDED);
        assertThat(behind("sso").ownerOnly()).isTrue();
    }

    @Test
    void aPluginAtTheEntryPointHasToBeRepeatedByTheFirstNode() {
        secure = "http: {middlewares: [bans@docker]}";

        assertThat(behind("bans").ownerOnly()).isFalse();
        assertThat(behind("bans").repeated()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sso@docker", "sso", "chained@docker"})
    void whatTheUserDeclaresHarmlessNeedsNothing(String name) {
        harmless = List.of(name);

        assertThat(behind("chained")).isEqualTo(HeaderHopRequirements.NONE);
        assertThat(behind("chained, bans").ownerOnly()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Host(`a.example.org`) && ClientIP(`10.8.0.0/24`)           ; service: app",
                "Host(`a.example.org`) && !ClientIP(`10.8.0.2`)             ; service: app",
                "Host(`a.example.org`) && HeaderRegexp(`X-Real-Ip`, `^10`)  ; service: app",
                "Host(`a.example.org`) && PathPrefix(`/api`)                ; service: api@internal, middlewares: [sso]",
                "PathPrefix(`/metrics`)                                     ; service: app, priority: 99, middlewares: [nodes]",
                "Host(`*.example.org`)                                      ; service: app, priority: 99, middlewares: [bans]"
            })
    void aRouteHasTheNeedsOfEveryHigherRouterThatMayGetItsRequests(String rule, String keys) {
        assertThat(needs(router("app", HOST, "service: app"), router("other", rule, keys))
                        .ownerOnly())
                .isTrue();
    }

    @Test
    void aRouterOfAnotherHostOrBelowAWholeHostChangesNothing() {
        assertThat(needs(
                        router("app", HOST, "service: app"),
                        router("other", "Host(`b.example.org`) && Path(`/x`)", "service: app, middlewares: [bans]"),
                        router("rest", "HostRegexp(`.+`)", "service: app, priority: 1, middlewares: [bans]")))
                .isEqualTo(HeaderHopRequirements.NONE);
    }

    /** {@code /open/../admin} is below {@code /open} for one release of Traefik, and not for the next. */
    @Test
    void aRouteForSomePathsHasTheNeedsOfALowerRouterThatNoAccessControlProtects() {
        String open = router("app", HOST + " && PathPrefix(`/open`)", "service: app");

        assertThat(needs(open, router("rest", HOST, "service: api@internal, middlewares: [nodes]"))
                        .ownerOnly())
                .isTrue();
        assertThat(needs(open, router("rest", HOST, "service: app, middlewares: [sso]")))
                .isEqualTo(HeaderHopRequirements.NONE);
    }

    @Test
    void aRouterOfAnInternalEntryPointIsNotShared() {
        otherEntryPoints = "- {name: internal, address: '10.8.0.1:443'}";
        String both = router("app", HOST, "service: app, entryPoints: [websecure, internal]");
        String inside = router("nas", HOST + " && PathPrefix(`/nas`)", "service: app, entryPoints: [internal]");

        assertThat(judge(both, inside).shared()).extracting(NodeRoute::router).containsExactly("app@docker");
    }

    @Test
    void aPlainRouterBehindTheEntryPointsRedirectNeedsNothingAndIsNotListed() {
        otherEntryPoints = "- {name: web, address: ':80', http: {redirections: {entryPoint: {to: websecure}}}}";
        String plain = router("plain", HOST, "service: app, entryPoints: [web], middlewares: [sso]")
                .replace("tls: {}, ", "");

        RouterSharingRules.Judged judged = judge(router("app", HOST, "service: app, middlewares: [sso]"), plain);

        assertThat(judged.localOnly()).isEmpty();
        assertThat(judged.shared()
                        .getFirst()
                        .variant(EntryPointScheme.HTTP)
                        .orElseThrow()
                        .requirements())
                .isEqualTo(HeaderHopRequirements.NONE);
    }
}
