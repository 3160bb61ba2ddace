package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.features.fleet.discovery.localroutes.JudgedTraefik.HOST;

import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a shared route tells the other nodes of its routers and its service. */
class NodeRouteCollectorRoutesTest {
    private final JudgedTraefik traefik = JudgedTraefik.usual();

    @ParameterizedTest
    @CsvSource({"10, 20, second@docker", "20, 10, first@docker"})
    void ofTwoRoutersWithOneRuleTheHigherIsShared(int first, int second, String shared) {
        traefik.secure("first", HOST, "service: app, priority: " + first)
                .secure("second", HOST, "service: app, priority: " + second);

        assertThat(traefik.judged().shared())
                .extracting(NodeRoute::router, TestRoutes::priority)
                .containsExactly(tuple(shared, 20));
    }

    @ParameterizedTest
    @CsvSource({"aaa, 21", "plain, 21", "plain, 15"})
    void aPlainRouterAboveTheEntryPointsRedirectKeepsItsNeeds(String name, int priority) {
        traefik.entryPoint("web", "address: ':80', http: {redirections: {entryPoint: {to: websecure, priority: 10}}}")
                .secure("app", HOST, "service: app, priority: 21")
                .router(name, HOST, "service: app, entryPoints: [web], middlewares: [nodes], priority: " + priority);

        OwnerRouter plain = traefik.app().variant(EntryPointScheme.HTTP).orElseThrow();

        assertThat(plain.priority()).isEqualTo(priority);
        assertThat(plain.requirements().clientIp().matter()).isTrue();
    }

    @Test
    void aRouterThatOnlyRedirectsIsSharedWithoutAPathToCheck() {
        traefik.secure("app", HOST, "service: noop@internal, middlewares: [moved]");

        assertThat(traefik.app().path()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"grpc, true", "app, false"})
    void onlyAServiceThatSpeaksH2cNeedsHttp2AllTheWay(String service, boolean http2) {
        traefik.secure("app", HOST, "service: " + service);

        assertThat(traefik.app().http2()).isEqualTo(http2);
    }
}
