package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Traefik answers 404 where its API is expected, as it does before it has loaded its files. */
@Tag("slow")
class TraefikApiLocatorTest {
    private static final Map<String, String> KEY = Map.of("Authorization", "Bearer key");

    @TempDir
    Path directory;

    @AutoClose
    private TraefikProcess traefik;

    private TraefikApiLocator locator;

    @BeforeEach
    void start() {
        traefik = TraefikProcess.traefik().entryPoint("websecure").start();
        locator =
                new TraefikApiLocator(StartedFiles.WRITER, URI.create("http://127.0.0.1:" + traefik.port("websecure")));
    }

    /** Returns true if Outrider has written its own router to the API. */
    private boolean hasOwnRouterAfterAReading(Map<String, String> key) throws Exception {
        int port = traefik.port("websecure");
        Files.writeString(directory.resolve("watcher.yaml"), """
                node: node1.example.org
                state_dir: "%s"
                discovery: {}
                traefik: {metrics: "http://127.0.0.1:%d/metrics"}
                templates: [{input: "builtin:traefik-http", output: "%s/ours.yaml"}]
                """.formatted(directory, port, directory));
        NodeSettings settings = new ConfigurationDirectory(directory, Map.of()).settings();
        Optional<URI> edge = Optional.of(URI.create("https://127.0.0.1:" + port));
        assertThatThrownBy(() -> locator.read(settings, edge, key, TraefikApi::version, String::valueOf))
                .isInstanceOf(IOException.class);
        return Files.exists(directory.resolve(ApiRouterFile.NAME));
    }

    @Test
    void theRouterOfTheUsersFilesGetsSomeReadingsToLoad() throws Exception {
        for (int reading = 0; reading < 5; reading++) {
            assertThat(hasOwnRouterAfterAReading(KEY)).isFalse();
            assertThat(locator.isPending()).isTrue();
        }

        assertThat(hasOwnRouterAfterAReading(KEY)).isTrue();
    }

    @Test
    void withoutSuchARouterOutriderWritesItsOwnAtOnce() throws Exception {
        assertThat(hasOwnRouterAfterAReading(Map.of())).isTrue();
    }
}
