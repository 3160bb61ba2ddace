package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Traefik reads the labels of containers that have no rule of their own. */
@Tag("slow")
class DefaultRuleTest {
    @Test
    void theWordAndTheDisabledRouterAreFoundUnderTheHostsOfTheDefaultRule(@TempDir Path directory) throws IOException {
        try (StandInDocker docker = new StandInDocker(directory)) {
            docker.run(
                    "ledger",
                    "traefik.http.middlewares.one.headers.customRequestHeaders.X-Outrider-Copies=one-at-a-time",
                    "traefik.http.routers.books.middlewares=one");
            docker.run(
                    "logs",
                    "com.docker.compose.project=my_stack",
                    "com.docker.compose.service=logs",
                    "outrider.enable=false");
            String provider = "  docker: {endpoint: '%s', defaultRule: 'Host(`{{ normalize .Name }}.example.org`)'}\n";
            try (TraefikProcess traefik = TraefikProcess.traefik()
                    .entryPoint("web")
                    .settings(provider.formatted("unix://" + docker.socket()))
                    .start()) {
                await().until(() -> traefik.api("http/routers/books@docker").has("name"));
                DiscoveryRules rules = new DiscoveryRules(
                        List.of(),
                        List.of(),
                        DiscoveryRules.ALL.schedule(),
                        Map.of(),
                        Map.of("logs-my-stack@docker", CopyPolicy.THIS_NODE_ONLY));

                CopyLabels labels = CopyLabels.of(read(traefik), rules);

                assertThat(labels.policies())
                        .containsExactly(Map.entry("ledger.example.org", CopyPolicy.ONE_AT_A_TIME));
                assertThat(labels.kept()).containsOnlyKeys("logs-my-stack.example.org");
            }
        }
    }

    private static TraefikConfig read(TraefikProcess traefik) {
        ApiConfigParser.Lists http = new ApiConfigParser.Lists(
                list(traefik, "http/routers"), list(traefik, "http/services"), list(traefik, "http/middlewares"));
        return ApiConfigParser.read(list(traefik, "entrypoints"), http, ApiConfigParser.Lists.EMPTY, Optional.empty());
    }

    private static List<JsonNode> list(TraefikProcess traefik, String path) {
        return traefik.api(path).valueStream().toList();
    }
}
