package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouterSharingRules.Judged;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;

/** The word by which labels say what copies on other nodes are. */
class CopyLabelsTest {
    private static final String ROUTERS = """
            - {name: app@docker, rule: 'Host(`a.example.org`)', entryPoints: [websecure], tls: {}, service: app, middlewares: [all]}
            - {name: api@docker, rule: 'Host(`a.example.org`) && Path(`/api`)', entryPoints: [websecure], tls: {}, service: app}
            - {name: other@docker, rule: 'Host(`b.example.org`)', entryPoints: [websecure], tls: {}, service: app}
            """;

    private static Judged judge(String word, String... ownRouters) {
        TraefikConfig traefik = Configs.api(
                "- {name: websecure, address: ':443', http: {tls: {}}}",
                ROUTERS,
                "[{name: app@docker, loadBalancer: {servers: [{url: 'http://app:8080'}]}}]",
                """
                - {name: all@docker, chain: {middlewares: [copies]}}
                - {name: copies@docker, headers: {customRequestHeaders: {x-outrider-copies: '%s'}}}
                """.formatted(word));
        DiscoveryRules rules = new DiscoveryRules(
                List.of(),
                List.of(),
                DiscoveryRules.ALL.schedule(),
                Map.of(),
                Stream.of(ownRouters).collect(Collectors.toMap(router -> router, _ -> CopyPolicy.THIS_NODE_ONLY)));
        return new RouterSharingRules(TestRoutes.HERE, rules, TestRoutes.NODES)
                .judge(
                        traefik,
                        NodePublicEntryPoints.find(
                                URI.create("https://10.8.0.1"), NodeSettings.Traefik.DEFAULT, traefik.entryPoints()),
                        TestRoutes.NOW);
    }

    @Test
    void theWordOfOneRouterHoldsForItsWholeHostAndReachesTheOtherNodes() {
        List<NodeRoute> shared = judge("one-at-a-time").shared();

        assertThat(shared)
                .hasSize(3)
                .allMatch(route -> (route.copyPolicy() == CopyPolicy.ONE_AT_A_TIME)
                        == route.host().text().equals("a.example.org"));
        for (NodeRoute route : shared) {
            ObjectNode json = RouteJson.write(route);
            assertThat(RouteJson.read(json)).hasValue(route);
        }
    }

    @Test
    void theWordOfOneRouterDoesNotPoolAnotherHostOfItsContainer() {
        assertThat(judge("single").shared())
                .filteredOn(route -> route.host().text().equals("b.example.org"))
                .extracting(NodeRoute::copyPolicy)
                .containsExactly(CopyPolicy.ONE_PROJECT);
    }

    @Test
    void thisNodeOnlyKeepsTheHostLocalOnly() {
        Judged judged = judge("this-node-only");

        assertThat(judged.shared()).extracting(one -> one.host().text()).containsExactly("b.example.org");
        assertThat(judged.localOnly())
                .hasSize(2)
                .allMatch(localOnly -> localOnly.reason().contains("app@docker sets X-Outrider-Copies"));
    }

    @Test
    void anUnknownWordKeepsTheHostLocalOnlyAndIsAnsweredWithTheKnownOnes() {
        assertThat(judge("alone").localOnly())
                .hasSize(2)
                .allMatch(localOnly ->
                        localOnly.reason().endsWith("expected pool, one-at-a-time, single or this-node-only"));
    }

    @Test
    void aRouterWhoseContainerIsDisabledKeepsItsHostLocalOnly() {
        assertThat(judge("pool", "other@docker").localOnly())
                .singleElement()
                .matches(localOnly -> localOnly.reason().contains("outrider.enable=false"));
    }
}
