package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** node1 has a name behind an auth middleware, and a container without one on node2 has lost to it. */
class InheritedAgeTest {

    private static final String RULE = "Host(`shop.example.org`)";

    @TempDir
    Path directory;

    private static TraefikConfig restricted(String router) {
        return Configs.api(
                "[{name: websecure, address: ':443'}]",
                "[{name: %s@docker, rule: '%s', entryPoints: [websecure], service: app, tls: {}, middlewares: [login@docker]}]"
                        .formatted(router, RULE),
                "[{name: app@docker, loadBalancer: {servers: [{url: 'http://app:8080'}]}}]",
                "[{name: login@docker, basicAuth: {users: ['a:b']}}]");
    }

    @Test
    void theReplacementOfTheOwnerKeepsTheNameWhenTheOwnerIsForgotten() throws Exception {
        NodeRoute rival =
                TestRoutes.route("shop.example.org", RULE, "open@docker", 8080, NOW.plusSeconds(60), RULE.length());
        DecidingNode node1 = new DecidingNode(HERE, directory, NOW);
        node1.reads(restricted("shop")).decides(NOW);
        node1.hears(new LocalRoutingReport(Optional.of(TestRoutes.at("10.8.0.2", rival)), List.of()));

        for (int minute = 2; minute < 20; minute++) {
            RoutingDecision decision = node1.reads(restricted("store")).decides(NOW.plusSeconds(60L * minute));

            assertThat(decision.running().registry().backends())
                    .as("after %d minutes", minute)
                    .extracting(Backend::node)
                    .containsOnly(HERE);
        }
    }
}
