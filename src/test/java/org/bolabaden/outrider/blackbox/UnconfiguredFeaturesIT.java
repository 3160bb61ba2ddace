package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A feature that watcher.yaml does not ask for has no thread, until a reload switches it on. */
class UnconfiguredFeaturesIT {
    private static final String WATCHER = "node: alder\n";

    @TempDir
    Path directory;

    @Test
    void aReloadStartsTheFeaturesThatItSwitchesOn() throws IOException {
        Path output = directory.resolve("dynamic.yml");
        try (Sidecar sidecar = new Sidecar(directory)
                .watcher(WATCHER)
                .services("version: 1\nhttp:\n  site: {backends: [{host: 127.0.0.1, port: %d}]}\n"
                        .formatted(Sidecar.freePort()))
                .start()) {
            sidecar.awaitEvent("backend_down", _ -> true);

            assertThat(threads(sidecar))
                    .contains("probe", "planner")
                    .doesNotContain(
                            "outputs", "proxy-files", "traefik-poller", "traefik-metrics", "distribution", "discovery");

            sidecar.watcher(WATCHER + """
                    traefik: {metrics: "http://127.0.0.1:%d/metrics"}
                    templates: [{input: "builtin:traefik-http", output: %s}]
                    """.formatted(Sidecar.freePort(), output));

            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(output).content().contains("site"));
            assertThat(threads(sidecar))
                    .contains("outputs", "proxy-files", "traefik-poller", "traefik-metrics")
                    .doesNotContain("distribution", "discovery");
        }
    }

    private static List<String> threads(Sidecar sidecar) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + sidecar.pid() + "/task"))) {
            for (Path task : tasks.toList()) {
                try {
                    names.add(Files.readString(task.resolve("comm")).strip());
                } catch (IOException ended) {
                    // A thread may end between the listing and this reading.
                }
            }
        }
        return names;
    }
}
