package org.bolabaden.outrider.cli.offline;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that renders while no sidecar runs leaves a database its primary. */
class LastKnownPrimariesLoaderTest {
    private static final ServiceName REDIS = new ServiceName("redis-main");

    @TempDir
    Path directory;

    @Test
    void thePrimaryThatTheSidecarDecidedOnLastGoesOn() throws Exception {
        Registry registry = registry();
        assertThat(LastKnownPrimariesLoader.of(registry, directory)).isEmpty();

        Files.writeString(directory.resolve("primaries.json"), """
                {"services": {"redis-main": {"source": "sentinel redis-main", "primary": {"host": "10.8.0.2", "port": 6379},
                  "epoch": 3, "since": "2026-12-18T15:44:40Z", "by_votes": false, "proof": "test"}}}
                """);

        assertThat(LastKnownPrimariesLoader.of(registry, directory).get(REDIS).offered())
                .hasValueSatisfying(backend -> assertThat(backend).hasToString("redis-main/10.8.0.2:6379"));
    }

    private Registry registry() throws Exception {
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                tcp:
                  redis-main:
                    port: 6379
                    sentinel: {master: redis-main, sentinels: ["10.8.0.1:26379"]}
                    backends: [{host: 10.8.0.1, port: 6379}, {host: 10.8.0.2, port: 6379}]
                """);
        Files.writeString(directory.resolve("watcher.yaml"), "node: node9\n");
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        return configDirectory.registry(configDirectory.settings());
    }
}
