package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.features.fleet.traefik.Asking;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that send a request on to each other, though none of them has the container. */
@Tag("slow")
class HopsTest {
    private static final String HOST = "shop.example.org";
    private static final int NODES = 4;
    private static final int VIEWS = 4;

    @TempDir
    Path directory;

    private final List<TraefikProcess> nodes = new ArrayList<>();

    @BeforeEach
    void start() {
        for (int node = 0; node < NODES; node++) {
            nodes.add(TraefikProcess.traefik()
                    .oftenChanged()
                    .settings(
                            "accessLog: {filePath: '%s', addInternals: true}%n".formatted(directory.resolve("passed")))
                    .start());
        }
    }

    @AfterEach
    void stop() {
        nodes.forEach(TraefikProcess::close);
    }

    /** Has a node believe that some of the others have it, and maybe that its own container is sick. */
    private void believe(int node, int view, Random random) {
        DiscoveredServices service = DiscoveredServices.of(HOST).onlyPlain();
        for (int other = 0; other < NODES; other++) {
            if (other != node && random.nextInt(3) > 0) {
                service.at(
                        "node" + other, "http://127.0.0.1:" + nodes.get(other).port("web"));
            }
        }
        if (random.nextBoolean()) {
            service.here("node" + node, "http://127.0.0.1:" + nodes.get(node).port("web"));
        }
        String marker = "view" + view;
        TraefikProcess traefik = nodes.get(node);
        traefik.write(
                "outrider.yaml",
                Renderings.on("node" + node)
                        .passedOver(Backend::local)
                        .with(service.build())
                        .text());
        traefik.write(
                "marker.yaml", "http: {routers: {%s: {rule: Host(`m`), service: noop@internal}}}".formatted(marker));
    }

    private long passed() throws IOException {
        try (var lines = Files.lines(directory.resolve("passed"))) {
            return lines.filter(line -> line.contains(" /asked")).count();
        }
    }

    @Test
    void aRequestPassesThreeNodesAtTheMostWhateverTheyBelieve() throws IOException {
        Random random = new Random(23);
        long most = 0;
        for (int view = 0; view < VIEWS; view++) {
            for (int node = 0; node < NODES; node++) {
                believe(node, view, random);
            }
            String marker = "view" + view;
            nodes.forEach(node -> node.awaitRouter(marker));
            for (TraefikProcess edge : nodes) {
                long before = Files.exists(directory.resolve("passed")) ? passed() : 0;

                assertThat(Asking.get(edge.port("web"), HOST, "/asked").status())
                        .isIn(418, 503);

                assertThat(passed() - before).isBetween(1L, 3L);
                most = Math.max(most, passed() - before);
            }
        }
        assertThat(most).isEqualTo(3);
    }
}
