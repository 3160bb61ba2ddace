package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands tell the truth about a sidecar that is slow, still starting, or has many backends. */
@Tag("long")
class BusySidecarIT {
    @TempDir
    Path directory;

    private Nginx nginx;
    private Sidecar sidecar;
    private Path output;
    private final String dead = "127.0.0.1:" + Sidecar.freePort();

    @BeforeEach
    void aSiteWithADeadBackend() {
        nginx = new Nginx("one", directory).start();
        output = directory.resolve("routes.yaml");
        sidecar = new Sidecar(directory);
        sidecar.write("watcher.yaml", """
        node: edge
        api: {listen: "127.0.0.1:%d"}
        state_dir: %s
        health_checks: {interval: 1s, timeout: 5s}
        templates: [{input: "builtin:traefik-http", output: %s}]
        """.formatted(sidecar.port(), directory.resolve("state"), output));
        services("");
    }

    @AfterEach
    void stop() {
        sidecar.close();
        nginx.close();
    }

    private void services(String more) {
        sidecar.services("""
        nodes: {edge: {}}
        http:
          shop.test: {check: {type: tcp}, backends: ["127.0.0.1:%d", "%s"]}
        """.formatted(nginx.port(), dead) + more);
    }

    private void signal(String name) throws Exception {
        assertThat(new ProcessBuilder("kill", "-" + name, Long.toString(sidecar.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Runs a command against the stopped sidecar, which goes on once the command has said that it waits. */
    private String whileStopped(String... words) throws Exception {
        Path said = Files.createTempFile(directory, "said", "");
        ProcessBuilder builder = new ProcessBuilder(Artefact.command(words))
                .redirectErrorStream(true)
                .redirectOutput(said.toFile());
        builder.environment().put("OUTRIDER_CONFIG", directory.toString());
        signal("STOP");
        Process command = builder.start();
        try {
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> Files.readString(said), text -> text.contains("the sidecar is slow to answer"));
        } finally {
            signal("CONT");
        }
        assertThat(command.waitFor(Sidecar.TIMEOUT)).isTrue();
        return Files.readString(said);
    }

    @Test
    void commandsWaitForASlowSidecarAndSaySo() throws Exception {
        sidecar.start();
        sidecar.awaitStatus(dead, "down");
        await().atMost(Sidecar.TIMEOUT)
                .ignoreExceptions()
                .until(() -> !Files.readString(output).contains(dead));

        assertThat(whileStopped("status")).contains("backends 1/2").doesNotContain("start it");
        assertThat(whileStopped("explain", "shop.test"))
                .contains("is served by")
                .doesNotContain("no sidecar");
        assertThat(whileStopped("render", "--dry-run"))
                .contains("127.0.0.1:" + nginx.port())
                .doesNotContain(dead);
    }

    @Test
    void aSidecarThatHasItsStateDirectoryAndDoesNotListenYetIsWaitedFor() throws Exception {
        sidecar.launch();
        await().atMost(Sidecar.TIMEOUT)
                .pollInterval(Duration.ofMillis(1))
                .ignoreExceptions()
                .until(() -> Files.size(directory.resolve("state/lock")) > 0);

        assertThat(whileStopped("explain", "shop.test")).doesNotContain("no sidecar");
    }

    @Test
    void onALargeNodeTheNextCommandShowsADrainAndAFailure() {
        services(IntStream.rangeClosed(1, 101)
                .mapToObj(site -> "  s%d.test: {check: {type: tcp, interval: 1m}, backends: [%s]}%n"
                        .formatted(
                                site,
                                IntStream.rangeClosed(1, 10)
                                        .mapToObj(host -> "\"127.1.%d.%d:9\"".formatted(site, host))
                                        .collect(Collectors.joining(", "))))
                .collect(Collectors.joining()));
        sidecar.start();
        sidecar.awaitStatus("127.0.0.1:" + nginx.port(), "up");

        assertThat(Artefact.runIn(directory, "drain", "shop.test/" + dead).out())
                .contains("saved for a restart");
        assertThat(Artefact.runIn(directory, "explain", "shop.test").out())
                .contains("drained since", "it passes its checks");

        nginx.kill();
        sidecar.awaitStatus("127.0.0.1:" + nginx.port(), "down");
        assertThat(sidecar.get("/api/v1/names/shop.test").body())
                .contains("failed")
                .doesNotContain("it passes its checks");
    }
}
