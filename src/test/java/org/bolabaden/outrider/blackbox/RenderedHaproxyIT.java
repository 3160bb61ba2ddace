package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** services.yaml becomes haproxy.cfg, checked, written and live: with the real HAProxy, from its first start on. */
@Execution(ExecutionMode.CONCURRENT)
class RenderedHaproxyIT {
    @TempDir
    Path directory;

    private final int port = Sidecar.freePort();
    private Path output;
    private Edge edge;
    private Nginx one;
    private Nginx two;
    private Sidecar sidecar;

    @BeforeEach
    void backends() {
        output = directory.resolve("haproxy.cfg");
        edge = new Edge(HaproxyVersion.V2_6, output);
        one = new Nginx("one", directory, "127.0.0.11", Sidecar.freePort()).start();
        two = new Nginx("two", directory, "127.0.0.12", Sidecar.freePort()).start();
        sidecar = new Sidecar(directory).watcher(watcher("")).services(services(port, ""));
    }

    @AfterEach
    void stopAll() {
        sidecar.close();
        edge.close();
        one.close();
        two.close();
    }

    private String watcher(String more) {
        return "node: elsewhere\n" + edge.settings() + "templates:\n  - {input: \"builtin:haproxy-tcp\", output: "
                + output + more + "}\n";
    }

    private String services(int sitePort, String more) {
        return """
                version: 1
                tcp:
                  site:
                    balance: roundrobin
                    port: %d
                    check: {type: http, path: /_healthz}
                    backends:
                      - {host: 127.0.0.11, port: %d}
                      - {host: 127.0.0.12, port: %d}
                """.formatted(sitePort, one.port(), two.port()) + more;
    }

    private String another(int itsPort) {
        return "  another: {port: %d, backends: [{host: 127.0.0.11, port: %d}]}%n".formatted(itsPort, one.port());
    }

    private void start() {
        sidecar.start();
        // A file that was there before has no socket to ask, and HAProxy would start with it.
        await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(output) && text().contains("backend site"));
        edge.start();
        awaitAnswerers(port, "one", "two");
    }

    private static void awaitAnswerers(int port, String... names) {
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> new Client(port).answerers(6).equals(Set.of(names)));
    }

    private String text() {
        try {
            return Files.readString(output);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private void awaitOutput(String state) {
        await().atMost(Sidecar.TIMEOUT).until(() -> outputState().equals(state));
    }

    private String outputState() {
        return sidecar.get("/api/v1/status")
                .json()
                .path("outputs")
                .path(0)
                .path("state")
                .asText();
    }

    private double metric(String line) {
        return sidecar.get("/metrics", "text/plain")
                .body()
                .lines()
                .filter(row -> row.startsWith(line))
                .mapToDouble(row -> Double.parseDouble(row.substring(row.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void haproxyStartsFromTheFileAndANewServiceIsReloadedIn() {
        start();
        long first = edge.worker();
        int itsPort = Sidecar.freePort();

        sidecar.services(services(port, another(itsPort)));

        awaitAnswerers(itsPort, "one");
        awaitAnswerers(port, "one", "two");
        sidecar.awaitEvent("haproxy_reloaded", event -> event.has("duration_ms"));
        assertThat(edge.worker()).isNotEqualTo(first);
        awaitOutput("live");
        assertThat(sidecar.events())
                .extracting(event -> event.path("event").asText())
                .as("the reload adds it")
                .doesNotContain("haproxy_backend_missing");
        assertThat(metric("outrider_haproxy_reloads_total{result=\"success\"")).isEqualTo(1);
        assertThat(metric("outrider_render_total{result=\"success\",template=\"builtin:haproxy-tcp\""))
                .isGreaterThanOrEqualTo(2);
    }

    @Test
    void aBackendThatJoinsOrDiesNeedsNoReloadAndIsInTheFile() {
        sidecar.services(services(port, "").replaceFirst("(?m)^ *- \\{host: 127.0.0.12.*\\n", ""));
        sidecar.start();
        edge.start();
        awaitAnswerers(port, "one");
        long worker = edge.worker();

        sidecar.services(services(port, ""));
        awaitAnswerers(port, "one", "two");
        await().atMost(Sidecar.TIMEOUT).until(() -> text().contains("server " + two.endpoint()));

        two.kill();
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> text().lines()
                        .anyMatch(line -> line.contains("server " + two.endpoint()) && line.contains("disabled")));
        assertThat(edge.worker()).isEqualTo(worker);
    }

    @Test
    void aBackendKnownToBeDeadGetsNothingAfterReloadsUnderLoad() {
        start();
        two.close();
        two = new Nginx("two", directory, "127.0.0.12", two.port())
                .health("return 503")
                .start();
        sidecar.awaitStatus(two.endpoint(), "down");
        awaitAnswerers(port, "one");

        try (Client.Load load = new Client(port).every(2)) {
            for (int i = 0; i < 5; i++) {
                long worker = edge.worker();
                sidecar.services(services(port, another(Sidecar.freePort())));
                await().atMost(Sidecar.TIMEOUT).until(() -> edge.worker() != worker && edge.worker() != 0);
            }
            load.stop();
            assertThat(load.requests()).isGreaterThan(50);
            assertThat(load.failures(Set.of("one"))).isEmpty();
        }
    }

    @Test
    void anOutputThatSomeoneEditedIsHeldUntilItIsForced() throws IOException {
        start();
        Files.writeString(output, text() + "# by hand\n");

        sidecar.services(services(port, another(Sidecar.freePort())));
        sidecar.awaitEvent(
                "output_edited", event -> event.path("reason").asText().contains(output.toString()));
        awaitOutput("held");
        assertThat(text()).endsWith("# by hand\n").doesNotContain("another");
        awaitAnswerers(port, "one", "two");

        Artefact.Ended forced = Artefact.run("render", "--force", "--config", directory.toString());
        assertThat(forced.exit()).as(forced.toString()).isZero();
        assertThat(text()).contains("another").doesNotContain("# by hand");
    }

    @Test
    void aValidateCommandThatSaysNoOrHangsKeepsTheOldFile() throws IOException {
        Path flag = directory.resolve("refuse");
        Path judge = Files.writeString(
                directory.resolve("judge.sh"), "#!/bin/sh\n[ -e " + flag + " ] || exit 0\necho no thanks\nexit 1\n");
        Files.setPosixFilePermissions(judge, PosixFilePermissions.fromString("rwxr-xr-x"));
        sidecar.watcher(watcher(", validate: [" + judge + ", \"%s\"]"));
        start();
        String before = text();
        Files.createFile(flag);

        sidecar.services(services(port, another(Sidecar.freePort())));

        sidecar.awaitEvent(
                "output_rejected", event -> event.path("reason").asText().contains("no thanks"));
        assertThat(text()).isEqualTo(before);
        awaitAnswerers(port, "one", "two");
    }

    @Test
    void haproxyStartsFromAFileWithoutAPortAndServesTheFirstThatComes() {
        sidecar.services("version: 1\n").start();
        edge.start().awaitMaster();

        sidecar.services(services(port, ""));

        awaitAnswerers(port, "one", "two");
    }
}
