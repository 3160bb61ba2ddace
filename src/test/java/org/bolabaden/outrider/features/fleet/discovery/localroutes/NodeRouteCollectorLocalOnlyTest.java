package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.features.fleet.discovery.localroutes.JudgedTraefik.HOST;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which routers stay local for their entry point or their rule, and what the operator and the other nodes are told.
 */
class NodeRouteCollectorLocalOnlyTest {
    private static final String REDIRECTING =
            "address: ':80', http: {redirections: {entryPoint: {to: websecure, priority: 100}}}";

    private final JudgedTraefik traefik = JudgedTraefik.usual().entryPoint("intern", "address: ':8080'");

    private static LocalOnlyRouter onlyRouterLocalOnly(JudgedTraefik traefik) {
        assertThat(traefik.judged().shared()).isEmpty();
        assertThat(traefik.judged().localOnly()).hasSize(1);
        return traefik.judged().localOnly().getFirst();
    }

    private void secureEntryPointHas(String middleware) {
        traefik.entryPoint("websecure", "address: ':443', http: {middlewares: [" + middleware + "@docker]}")
                .secure("app", HOST, "service: app");
    }

    @ParameterizedTest
    @CsvSource({"strip, strip@docker", "chained, strip@docker", "hiding, hiding@docker"})
    void anEntryPointThatChangesThePathOrRemovesTheLoginsHeaderKeepsItsRoutersLocalOnly(
            String middleware, String named) {
        secureEntryPointHas(middleware);

        assertThat(onlyRouterLocalOnly(traefik).reason()).contains(named + " would change the request at both nodes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zip", "basic"})
    void anEntryPointsMiddlewareThatMayRunTwiceKeepsNoRouterLocalOnly(String middleware) {
        secureEntryPointHas(middleware);

        assertThat(traefik.judged().shared()).extracting(NodeRoute::router).containsExactly("app@docker");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            intern    | false | intern without TLS    | web
            intern    | true  | intern with TLS       | websecure
            websecure | false | websecure without TLS | web
            web       | true  | web with TLS          | websecure
            """)
    void aRouterThatClientsDoNotReachIsToldWhereItShouldListen(
            String entryPoint, boolean tls, String found, String expected) {
        traefik.entryPoint("web", REDIRECTING)
                .router("app", HOST, "service: app, entryPoints: [" + entryPoint + "]" + (tls ? ", tls: {}" : ""));

        assertThat(onlyRouterLocalOnly(traefik).reason())
                .startsWith("it listens at " + found)
                .endsWith("expected " + expected);
    }

    @ParameterizedTest
    @CsvSource({"true, traefik.https_entrypoint", "false, traefik.http_entrypoint"})
    void withoutAnEntryPointForClientsTheReasonNamesTheSetting(boolean tls, String setting) {
        JudgedTraefik unusual = new JudgedTraefik()
                .entryPoint("intern", "address: ':8080'")
                .router("app", HOST, "service: app, entryPoints: [intern]" + (tls ? ", tls: {}" : ""));

        assertThat(onlyRouterLocalOnly(unusual).reason()).contains(setting + " in watcher.yaml");
    }

    @Test
    void aPlainRouterBelowTheEntryPointsRedirectGetsNoRequests() {
        traefik.entryPoint("web", REDIRECTING).router("app", HOST, "service: app, entryPoints: [web], priority: 99");

        assertThat(onlyRouterLocalOnly(traefik).reason()).contains("redirects all requests");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 101})
    void aPlainRouterThatMayWinAgainstTheRedirectIsSharedWithItsAccessControl(int priority) {
        traefik.entryPoint("web", REDIRECTING)
                .router("app", HOST, "service: app, entryPoints: [web], middlewares: [bans], priority: " + priority);

        assertThat(traefik.app().variants()).containsOnlyKeys(EntryPointScheme.HTTP);
        assertThat(TestRoutes.needs(traefik.app()).ownerOnly()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            über | Path(`/über`)                | Path(`/über`)
            店   | PathRegexp(`^/商品/[0-9]+`)   | PathRegexp(`^/商品/[0-9]+`)
            app  | Query(`q`, `می\u200cخواهم`)  | Query(`q`, `می\u200cخواهم`)
            app  | Path("/\\u00fcber")          | Path(`/über`)
            app  | Path("/\\xc3\\274ber")       | Path(`/über`)
            """)
    void aRuleAndANameInAnyScriptAreShared(String router, String condition, String shared) {
        traefik.secure(router, HOST + " && " + condition, "service: app");

        NodeRoute route = traefik.judged().shared().getFirst();
        ObjectNode sent = RouteJson.write(route);
        assertThat(RouteJson.read(sent).orElseThrow())
                .returns(router + "@docker", NodeRoute::router)
                .returns(HOST + " && " + shared, NodeRoute::rule);
    }

    @Test
    void theDefaultPriorityIsTheRulesLengthInBytes() {
        traefik.secure("app", HOST + " && Path(`/店`)", "service: app");

        assertThat(traefik.app().variants().get(EntryPointScheme.HTTPS).priority())
                .isEqualTo((HOST + " && Path(`/123`)").length());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            PathPrefix(`/a`) && Header(`X`, "a\\nb")      ; v3 ; PathPrefix(`/a`)
            PathPrefix(`/a`) && !Future(`x`)              ; v3 ; PathPrefix(`/a`)
            (Path(`/a`) || Path(`/b`)) && Query(`debug`)  ; v2 ; (Path(`/a`) || Path(`/b`))
            """)
    void otherNodesLearnAWiderRuleOfARouterThatTheyCannotUse(String condition, String syntax, String wider) {
        traefik.secure("app", HOST + " && " + condition, "service: app, ruleSyntax: " + syntax);

        assertThat(onlyRouterLocalOnly(traefik).unasked()).isTrue();
        assertThat(onlyRouterLocalOnly(traefik).forPeers())
                .extracting(UnsharedRouter::rule)
                .containsExactly(HOST + " && " + wider);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Host(`app.example.org`)       | app          | intern    | true
            PathPrefix(`/api`)            | app          | websecure | true
            Host(`app.node1.example.org`) | app          | intern    | false
            Host(`app.node1.example.org`) | app          | websecure | false
            Host(`nas`)                   | app          | websecure | false
            HostRegexp(`.+`)              | app          | websecure | false
            Host(`app.example.org`)       | api@internal | websecure | false
            """)
    void aRouterStaysLocalUnaskedUnlessItBelongsToItsNode(
            String rule, String service, String entryPoint, boolean unasked) {
        traefik.router("app", rule, "service: " + service + ", tls: {}, entryPoints: [" + entryPoint + "]");

        assertThat(onlyRouterLocalOnly(traefik).unasked()).isEqualTo(unasked);
    }

    @Test
    void otherNodesLearnTheRuleOfAnUnsharedRouterExceptForThisNodesOwnHost() {
        traefik.secure(
                "api", "(" + HOST + " || Host(`node1.example.org`)) && PathPrefix(`/api`)", "service: api@internal");

        assertThat(onlyRouterLocalOnly(traefik).forPeers())
                .extracting(one -> one.host().text(), UnsharedRouter::rule)
                .containsExactly(
                        tuple("a.example.org", HOST + " && PathPrefix(`/api`)"), tuple("node1.example.org", ""));
    }

    @Test
    void aChildRouterIsSharedWithItsRootAndIsNotListed() {
        traefik.secure("app", HOST, "middlewares: []")
                .router("child", "PathPrefix(`/x`)", "parentRefs: [app], service: app");

        assertThat(traefik.judged().shared()).extracting(NodeRoute::router).containsExactly("app@docker");
        assertThat(traefik.judged().localOnly()).isEmpty();
    }

    @Test
    void thePartOfASplitRouterForAnotherEntryPointIsNotListed() {
        traefik.secure("websecure-app", HOST, "service: app")
                .router("intern-app", HOST, "service: app, tls: {}, entryPoints: [intern]");

        assertThat(traefik.judged().shared()).extracting(NodeRoute::router).containsExactly("app@docker");
        assertThat(traefik.judged().localOnly()).isEmpty();
    }
}
