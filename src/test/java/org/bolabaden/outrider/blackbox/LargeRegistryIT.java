package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A thousand services are served, changed and restarted as ten are; more than the limit are refused. */
@Tag("long")
class LargeRegistryIT {
    private static final int SERVICES = 1_000;
    private static final int BACKENDS = 3;

    @TempDir
    Path directory;

    private TestingHttpServer server;
    private Path output;
    private Sidecar sidecar;

    @BeforeEach
    void world() throws IOException {
        server = TestingHttpServer.on("0.0.0.0", TestingHttpServer.status(200, "ok"));
        output = Files.createDirectory(directory.resolve("traefik")).resolve("all.yaml");
        // A backend whose check times out on a busy machine would be missing from the file.
        sidecar = new Sidecar(directory).watcher("""
                node: elsewhere
                health_checks: {interval: 10s, timeout: 60s}
                templates: [{input: "builtin:traefik-http", output: %s}]
                """.formatted(output));
    }

    @AfterEach
    void stopAll() {
        sidecar.close();
        server.close();
    }

    private String services(int count) {
        StringBuilder yaml = new StringBuilder("version: 1\nhttp:\n");
        for (int i = 0; i < count; i++) {
            yaml.append("  s%d.test:%n    backends:%n".formatted(i));
            for (int j = 1; j <= BACKENDS; j++) {
                yaml.append("      - 127.0.9.%d:%d%n".formatted(j, server.port()));
            }
        }
        return yaml.toString();
    }

    private long serversInTheFile() throws IOException {
        return Files.readAllLines(output).stream()
                .filter(line -> line.contains("url:"))
                .count();
    }

    private String stateOfTheFile() {
        return sidecar.get("/api/v1/page?service=none")
                .json()
                .at("/outputs/0/state")
                .asText();
    }

    /** Each request costs as much as the registry is large, and takes that time from the work that is awaited. */
    private static ConditionFactory awaitAskingRarely() {
        return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1));
    }

    @Test
    void aChangeIsTakenAndARestartLosesNoServer() throws IOException {
        sidecar.services(services(SERVICES)).start();
        awaitAskingRarely().until(this::stateOfTheFile, "live"::equals);
        long ofEach = serversInTheFile() / SERVICES;
        assertThat(ofEach).isGreaterThanOrEqualTo(BACKENDS);

        sidecar.services(services(SERVICES + 1));
        long all = ofEach * (SERVICES + 1);
        awaitAskingRarely().until(this::serversInTheFile, servers -> servers == all);

        assertThat(sidecar.stop()).isZero();
        sidecar.start();
        AtomicLong fewest = new AtomicLong(all);
        awaitAskingRarely().pollInterval(Duration.ofMillis(200)).until(() -> {
            boolean live = stateOfTheFile().equals("live");
            fewest.accumulateAndGet(serversInTheFile(), Math::min);
            return live;
        });
        assertThat(fewest).hasValue(all);
        assertThat(sidecar.errors()).isEmpty();
    }

    @Test
    void oneServiceAboveTheLimitIsRefusedByLintAndAtTheStart() {
        sidecar.services(services(6_001));

        for (String command : new String[] {"lint", "run"}) {
            Artefact.Ended ended = Artefact.runIn(directory, command);

            assertThat(ended.exit()).as(command).isEqualTo(2);
            assertThat(ended.err().lines())
                    .singleElement()
                    .asString()
                    .contains("s6000.test", "expected at most 30000 backends");
        }
    }
}
