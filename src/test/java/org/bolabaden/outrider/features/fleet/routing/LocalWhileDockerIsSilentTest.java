package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.JudgedTraefik;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Outrider restarts while Docker does not answer. Traefik still has the router of a container that is for this node
 * alone.
 */
class LocalWhileDockerIsSilentTest {
    private static final String PRINTER = """
            [{"Names": ["/printer"], "State": "running",
              "Labels": {"outrider.enable": "%s", "traefik.http.routers.printer.rule": "Host(`printer.example.org`)"}}]""";
    private static final TraefikConfig TRAEFIK = JudgedTraefik.usual()
            .secure("printer", "Host(`printer.example.org`)", "service: app")
            .secure("wiki", "Host(`wiki.example.org`)", "service: app")
            .config();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theContainerStaysLocalOnlyUntilDockerSaysOtherwise(boolean savedByAnEarlierRelease, @TempDir Path directory)
            throws Exception {
        DecidingNode node = new DecidingNode(TestRoutes.HERE, directory, TestRoutes.NOW);
        RoutingDecision first =
                node.lists(PRINTER.formatted(false)).reads(TRAEFIK).decides(TestRoutes.NOW);
        new RoutingStateStore(directory, _ -> {})
                .save(first.discovered().orElseThrow().saved());
        if (savedByAnEarlierRelease) {
            Files.delete(directory.resolve("labels.json"));
        }
        Instant later = TestRoutes.NOW.plusSeconds(86_400);

        node.restarted(new RoutingStateStore(directory, _ -> {}).last(), TestRoutes.NOW)
                .unread()
                .reads(TRAEFIK);

        assertThat(shared(node.decides(TestRoutes.NOW))).containsExactly("wiki.example.org");
        assertThat(shared(node.decides(later))).containsExactly("wiki.example.org");
        assertThat(shared(node.lists(PRINTER.formatted(true)).decides(later))).contains("printer.example.org");
    }

    private static Stream<String> shared(RoutingDecision decision) {
        return decision.report().routes().orElseThrow().routes().stream()
                .map(one -> one.host().text());
    }
}
