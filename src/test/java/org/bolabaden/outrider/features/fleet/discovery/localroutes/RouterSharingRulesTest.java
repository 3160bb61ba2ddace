package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouterSharingRules.Judged;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which routers of a node all nodes serve, and why the others stay local. */
class RouterSharingRulesTest {
    private static final String ENTRY_POINTS = """
            - {name: web, address: ":80"}
            - {name: websecure, address: ":443", http: {tls: {}}}
            - {name: intern, address: ":8443", http: {tls: {}}}
            """;
    private static final String SERVICES = "[{name: app@docker, loadBalancer: {servers: [{url: 'http://app:8080'}]}}]";
    private static final String MIDDLEWARES = """
            - {name: login@docker, basicAuth: {}}
            - {name: bouncer@docker, plugin: {crowdsec: {}}}
            - {name: squeeze@docker, compress: {}}
            - {name: nodes@docker, ipAllowList: {sourceRange: [10.8.0.0/24]}}
            """;
    private static final RouterSharingRules RULES = new RouterSharingRules(
            new NodeName("node1"),
            new DiscoveryRules(List.of("!own.example.org"), DiscoveryRules.ALL.schedule()),
            TestRoutes.NODES);

    /** The keys of a router as the API lists it, without its name. */
    private static String router(String rule, String entryPoint, String... middlewares) {
        return "rule: '%s', entryPoints: [%s], service: app, middlewares: %s%s"
                .formatted(rule, entryPoint, List.of(middlewares), entryPoint.equals("web") ? "" : ", tls: {}");
    }

    private static Judged judge(String... routers) {
        String listed = IntStream.range(0, routers.length)
                .mapToObj(index ->
                        "- {name: app%s@docker, %s}%n".formatted(index == 0 ? "" : "x" + index, routers[index]))
                .collect(Collectors.joining());
        TraefikConfig traefik = Configs.api(ENTRY_POINTS, listed, SERVICES, MIDDLEWARES);
        return RULES.judge(
                traefik,
                NodePublicEntryPoints.find(
                        URI.create("https://10.8.0.1"), NodeSettings.Traefik.DEFAULT, traefik.entryPoints()),
                NOW);
    }

    @ParameterizedTest
    @CsvSource({"3.7.20, only from 3.8 on", "3.8.0, only if services.yaml names it"})
    void aDoubleWildcardIsAPatternFromTraefik38OnAndItsStarsAddNoPriority(String version, String why) {
        TraefikConfig traefik = Configs.api(
                ENTRY_POINTS,
                "[{name: app@docker, %s}]".formatted(router("Host(`**.example.org`)", "websecure")),
                SERVICES,
                MIDDLEWARES);
        NodePublicEntryPoints entryPoints = NodePublicEntryPoints.find(
                URI.create("https://10.8.0.1"), NodeSettings.Traefik.DEFAULT, traefik.entryPoints());

        Judged judged = RULES.judge(traefik, TraefikVersion.parse(version), entryPoints, NOW);

        assertThat(judged.localOnly()).singleElement().asString().contains(why, "*.example.org");
        assertThat(traefik.http().routers().get("app@docker").priority()).isLessThan("Host(`*.example.org`)".length());
    }

    @Test
    void aRouterForAHostIsSharedWithWhatTheOthersNeedToKnow() {
        NodeRoute route = judge(router("Host(`shop.example.org`) && PathPrefix(`/api`)", "websecure", "login@docker"))
                .shared()
                .getFirst();

        assertThat(route.host().text()).isEqualTo("shop.example.org");
        assertThat(route.path()).hasValue("/api");
        assertThat(route.port()).isEqualTo(8080);
        assertThat(route.variants()).containsOnlyKeys(EntryPointScheme.HTTPS);
        assertThat(route.login()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "login@docker, LOGIN",
        "bouncer@docker, OTHER",
        "bouncer@docker login@docker, LOGIN",
        "squeeze@docker, NONE"
    })
    void onlyALoginIsCalledOneAndPeersHearWhichItIs(String middlewares, AuthMiddlewarePresence accessControl) {
        NodeRoute route = judge(router("Host(`shop.example.org`)", "websecure", middlewares.split(" ")))
                .shared()
                .getFirst();
        ObjectNode reported = RouteJson.write(route);

        assertThat(RouteJson.read(reported).map(NodeRoute::auth)).contains(accessControl);
        assertThat(reported.path("login").asBoolean())
                .as("for earlier releases")
                .isEqualTo(accessControl != AuthMiddlewarePresence.NONE);
    }

    @Test
    void oneForHttpsAndOneForHttpAreOneRoute() {
        String rule = "Host(`shop.example.org`)";

        assertThat(judge(router(rule, "web"), router(rule, "websecure")).shared())
                .singleElement()
                .matches(route -> route.variants().size() == 2);
    }

    @Test
    void ofSeveralHostsEachIsARouteOfItsOwn() {
        assertThat(judge(router("Host(`a.example.org`) || Host(`b.example.org`)", "websecure"))
                        .shared())
                .extracting(one -> one.host().text())
                .containsExactly("a.example.org", "b.example.org");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PathPrefix(`/`)                            | websecure |               | is not limited to a host name",
                "Host(`shop`)                               | websecure |               | not a fully qualified host name",
                "Host(`dozzle.node1.example.org`)           | websecure |               | this node's name",
                "Host(`own.example.org`)                    | websecure |               | discovery.names",
                "Host(`a.example.org`)                      | intern    |               | other nodes do not forward requests",
                "Host(`a.example.org`                       | websecure |               | cannot be read"
            })
    void whatOthersCannotServeStaysLocalOnlyWithTheReason(
            String rule, String entryPoint, String passes, String reason) {
        Judged judged = judge(passes == null ? router(rule, entryPoint) : router(rule, entryPoint, passes));

        assertThat(judged.shared()).isEmpty();
        assertThat(judged.localOnly())
                .singleElement()
                .satisfies(localOnly -> assertThat(localOnly.reason()).contains(reason));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Host(`a.example.org`) || HostRegexp(`^.+[.]b[.]org$`)              ; Host(`a.example.org`)",
                "Host(`a.example.org`) && PathPrefix(`/`)                           ; Host(`a.example.org`)",
                "(PathPrefix(`/x`) || Host(`b`)) && Host(`a.example.org`)           ; Host(`a.example.org`) && PathPrefix(`/x`)",
                "Host(`a.example.org`) && PathRegexp(`^/(x|y)`)                     ; Host(`a.example.org`) && PathRegexp(`^/(x|y)`)",
                "Host(`a.example.org`) && !(Host(`b`) || Path(`/x`))                ; Host(`a.example.org`) && !Path(`/x`)"
            })
    void aRuleIsSharedForItsHostAloneHoweverItIsWritten(String written, String shared) {
        assertThat(judge(router(written, "websecure")).shared())
                .extracting(NodeRoute::rule)
                .containsExactly(shared);
    }

    @Test
    void aListOfAddressesThatHasTheNodesGoesWithTheRoute() {
        assertThat(judge(router("Host(`a.example.org`)", "websecure", "nodes@docker"))
                        .shared())
                .singleElement()
                .satisfies(route -> assertThat(route.allowed()).containsExactly("10.8.0.0/24"));
    }

    @Test
    void aRouterThatStaysKeepsItsPlaceAmongThoseOfItsHost() {
        Judged judged =
                judge(router("Host(`own.example.org`)", "websecure"), router("Host(`b.example.org`)", "intern"));

        assertThat(judged.kept()).containsExactlyInAnyOrder("own.example.org app@docker", "b.example.org appx1@docker");
        assertThat(judged.localOnly())
                .flatExtracting(LocalOnlyRouter::forPeers)
                .extracting(one -> one.host().text())
                .containsExactly("own.example.org");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "^/(a|b) /a",
                "^/v[0-9]+/.*$ /v0/",
                "^/(?i:api|x)/\\d{2} /api/00",
                "[.]php$ /.php",
                "^/[^/]+/x /a/x"
            })
    void aPatternOfPathsIsAskedAtAPathThatItTakes(String pattern, String path) {
        assertThat(judge(router("Host(`a.example.org`) && PathRegexp(`" + pattern + "`)", "websecure"))
                        .shared())
                .extracting(NodeRoute::path)
                .containsExactly(Optional.of(path));
    }

    @Test
    void aListOfOneOfTwoEntryPointsTellsTheRouteFromOneWithout() {
        String rule = "Host(`a.example.org`)";

        assertThat(judge(router(rule, "web", "nodes@docker"), router(rule, "websecure"))
                        .shared())
                .singleElement()
                .satisfies(route -> assertThat(route.allowed()).containsExactly("10.8.0.0/24"));
    }

    @Test
    void aHostWithTlsOptionsThatNoFileShowsIsClosedForAllItsRouters() {
        String strict = router("Host(`a.example.org`) && Path(`/x`)", "websecure")
                .replace("tls: {}", "tls: {options: mtls@file}");

        Judged judged = judge(strict, router("Host(`a.example.org`)", "websecure"));

        assertThat(judged.shared()).isEmpty();
        assertThat(judged.closed()).containsExactly("a.example.org");
    }

    /** Some rule of hosts, paths and other conditions. */
    private static String rule(Random random, int depth) {
        int kind = random.nextInt(depth > 3 ? 4 : 7);
        return switch (kind) {
            case 0, 1 -> "Host(`" + (char) ('a' + random.nextInt(3)) + ".example.org`)";
            case 2 -> "PathPrefix(`/" + random.nextInt(2) + "`)";
            case 3 -> "Method(`GET`)";
            case 4 -> "!" + "(" + rule(random, depth + 1) + ")";
            default ->
                IntStream.rangeClosed(0, random.nextInt(3))
                        .mapToObj(part -> "(" + rule(random, depth + 1) + ")")
                        .collect(Collectors.joining(kind == 5 ? " && " : " || "));
        };
    }

    @Property(tries = 2_000)
    void whatIsSharedIsForItsHostAloneAndNothingIsLostUnsaid(@ForAll long seed) {
        Judged judged = judge(router(rule(new Random(seed), 0), "websecure"));

        assertThat(judged.shared().size() + judged.localOnly().size()).isPositive();
        judged.shared().forEach(route -> {
            Rule reach = Rule.asWritten(route.rule());
            assertThat(reach.hosts()).isEqualTo(Set.of(route.host().text()));
            assertThat(reach.takesUnnamedHosts()).isFalse();
            route.path()
                    .ifPresent(path ->
                            assertThat(reach.match(route.host().text(), path)).isNotEqualTo(Rule.Match.NO));
        });
    }

    @Test
    void ofARuleWithThisNodesOwnNameTheOtherNamesAreShared() {
        Judged judged = judge(
                router("Host(`shop.example.org`) || Host(`shop.node1.example.org`) || Host(`shop`)", "websecure"));

        assertThat(judged.shared()).extracting(NodeRoute::rule).containsExactly("Host(`shop.example.org`)");
        assertThat(judged.localOnly())
                .flatExtracting(LocalOnlyRouter::hosts)
                .containsExactlyInAnyOrder("shop.node1.example.org", "shop");
    }
}
