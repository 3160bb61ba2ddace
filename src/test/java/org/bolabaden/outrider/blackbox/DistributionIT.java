package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.distribution.git.GitRepository;
import org.bolabaden.outrider.support.process.Programs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the registry reaches a node: pulled, or written by others. */
@Execution(ExecutionMode.CONCURRENT)
class DistributionIT {
    private static final String UNCHANGED = "outrider_distribution_fetches_total{result=\"unchanged\",}";

    @TempDir
    Path root;

    private Path directory;
    private GitRepository repository;
    private Sidecar sidecar;

    @BeforeEach
    void aRepositoryAndANode() throws IOException {
        repository = new GitRepository(Files.createDirectories(root.resolve("remote")));
        directory = Files.createDirectories(root.resolve("node"));
        sidecar = new Sidecar(directory).watcher("node: n1\nregistry_may: {use_loopback: true}\n");
    }

    @AfterEach
    void stop() {
        sidecar.close();
    }

    private static String services(int port) {
        return "version: 1\ntcp: {s1: {port: 7101, backends: [{host: 127.0.0.1, port: %d}]}}\n".formatted(port);
    }

    private String push(int port) {
        return repository.write("services.yaml", services(port)).push();
    }

    private Sidecar pulling(String interval) {
        return sidecar.write(
                "distribution.yaml",
                "method: git\nrepo: %s\ninterval: %s\ntimeout: 10s\n".formatted(repository.url(), interval));
    }

    private JsonNode registry() {
        return sidecar.get("/api/v1/registry").json();
    }

    private boolean serves(int port) {
        JsonNode backends = sidecar.get("/api/v1/backends").json();
        return backends.size() == 1 && backends.get(0).path("backend").asText().equals("127.0.0.1:" + port);
    }

    private void awaitServed(int port) {
        await().atMost(Sidecar.TIMEOUT).until(() -> serves(port));
    }

    private String metrics() {
        return sidecar.get("/metrics", "text/plain").body();
    }

    private double metric(String series) {
        Matcher value =
                Pattern.compile("(?m)^" + Pattern.quote(series) + " (\\S+)$").matcher(metrics());
        return value.find() ? Double.parseDouble(value.group(1)) : 0;
    }

    private JsonNode reload() throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create("http://127.0.0.1:" + sidecar.port() + "/api/v1/reload")
                        .toURL()
                        .openConnection();
        connection.setRequestMethod("POST");
        connection.setReadTimeout(60_000);
        return DescribedResponses.checked(connection).json();
    }

    private Artefact.Ended outrider(String... arguments) {
        return Artefact.runIn(directory, arguments);
    }

    @Test
    void theWebhookFetchesAtOnceAndAnswersWithTheResult() throws Exception {
        push(7200);
        pulling("1h").start();
        String commit = push(7201);

        JsonNode response = reload();

        assertThat(response.path("status").asText()).isEqualTo("ok");
        assertThat(response.path("registry").path("commit").asText()).isEqualTo(commit);
        assertThat(response.path("registry").path("branch").asText()).isEqualTo("main");
        assertThat(serves(7201)).isTrue();
    }

    /** The test writes to a socket, because the JDK's client silently repeats a request whose connection is closed. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            strings = {
                "\r\n",
                "Content-Length: 0\r\n\r\n",
                "Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}",
                "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n"
            })
    void aWebhookGetsItsResponseAfterASlowFetchWhateverItsBody(String endOfRequest) throws Exception {
        startBesideASlowRepository(Duration.ofSeconds(13));
        String request = "POST /api/v1/reload HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nConnection: close\r\n%s"
                .formatted(sidecar.port(), endOfRequest);

        try (Socket socket = new Socket("127.0.0.1", sidecar.port())) {
            socket.setSoTimeout((int) Sidecar.TIMEOUT.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

            assertThat(DescribedResponses.checked(
                            request, socket.getInputStream().readAllBytes()))
                    .startsWith("HTTP/1.1 200 ");
        }
    }

    /** Starts the sidecar with a git whose fetches take that long once those of the start are over. */
    private void startBesideASlowRepository(Duration fetch) throws IOException {
        Path programs = Files.createDirectories(root.resolve("bin"));
        Path seconds = Files.writeString(root.resolve("seconds"), "0");
        Path git = Files.writeString(programs.resolve("git"), """
                #!/bin/sh
                case "$*" in *ls-remote*) sleep "$(cat '%s')" ;; esac
                exec '%s' "$@"
                """.formatted(seconds, Programs.need("git", "git")));
        Files.setPosixFilePermissions(git, PosixFilePermissions.fromString("rwx------"));
        push(7200);
        sidecar.write(
                        "distribution.yaml",
                        "method: git\nrepo: %s\ninterval: 1h\ntimeout: 30s\n".formatted(repository.url()))
                .environment("PATH", programs + ":" + Programs.path())
                .start();
        await().atMost(Sidecar.TIMEOUT).until(() -> metric(UNCHANGED) > 0);
        Files.writeString(seconds, Long.toString(fetch.toSeconds()));
    }

    @Test
    void aDeadRepositoryChangesNothingAlsoOverARestart() throws Exception {
        push(7200);
        pulling("1s").start();
        awaitServed(7200);
        Path away = root.resolve("away");
        Files.move(repository.bare(), away);

        sidecar.awaitEvent("registry_fetch_failed", event -> true);
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> metric("outrider_distribution_fetches_total{result=\"failed\",}") >= 3);
        assertThat(sidecar.events().stream()
                        .filter(event -> event.path("event").asText().equals("registry_fetch_failed")))
                .as("told once")
                .hasSize(1);
        assertThat(serves(7200)).isTrue();
        assertThat(registry().path("remote_error").asText()).contains("git ls-remote");
        sidecar.awaitCause("distribution");

        sidecar.kill();
        sidecar.start();
        assertThat(serves(7200)).isTrue();
        await().atMost(Sidecar.TIMEOUT).until(() -> registry().has("remote_error"));
        assertThat(metric("outrider_distribution_last_success_timestamp_seconds"))
                .isGreaterThan(1e9);

        Files.move(away, repository.bare());
        sidecar.awaitEvent(
                "registry_fetched", event -> event.path("reason").asText().contains("no longer fails"));
        push(7201);
        awaitServed(7201);
    }

    @Test
    void aStartWithNothingToServeSaysWhy() {
        sidecar.write("distribution.yaml", "method: git\nrepo: file:///nonexistent/x.git\n");

        Artefact.Ended ended = outrider("run");

        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.err()).contains("git ls-remote");
        assertThat(outrider("lint").exit()).isZero();
    }

    @Test
    void aTokenGoesToTheServerAndNowhereElse() throws Exception {
        push(7200);
        try (GitHttp server = new GitHttp(root.resolve("remote"), "t0ken-of-the-test")) {
            sidecar.write("token", "wrong-t0ken\n")
                    .write(
                            "distribution.yaml",
                            "method: git\nrepo: %s\ntoken_file: token\ninterval: 1s\n"
                                    .formatted(server.url("registry.git")));
            assertThat(outrider("run").err()).contains("token_file").doesNotContain("wrong-t0ken");
            assertThat(server.refused()).contains("outrider:wrong-t0ken");

            sidecar.write("token", "t0ken-of-the-test\n").start();
            awaitServed(7200);
            push(7201);
            awaitServed(7201);
        }
        sidecar.awaitEvent("registry_fetch_failed", event -> true);
        assertThat(sidecar.events().toString() + metrics() + registry()).doesNotContain("t0ken-of-the-test");
        try (Stream<Path> kept = Files.walk(directory.resolve("state"))) {
            for (Path file : kept.filter(Files::isRegularFile).toList()) {
                assertThat(new String(Files.readAllBytes(file), java.nio.charset.StandardCharsets.ISO_8859_1))
                        .as(file.toString())
                        .doesNotContain("t0ken-of-the-test");
            }
        }
    }

    @Test
    void changingHowItComesNeedsNoRestart() {
        sidecar.services(services(7200)).start();
        awaitServed(7200);
        push(7201);

        pulling("1s");
        awaitServed(7201);

        sidecar.write("distribution.yaml", "method: none\n");
        awaitServed(7200);
    }

    @Test
    void aConflictOfSyncthingIsNamed() throws Exception {
        sidecar.write("distribution.yaml", "method: syncthing\n")
                .services(services(7200))
                .start();
        awaitServed(7200);

        Files.writeString(
                directory.resolve("services.sync-conflict-20260131-120000-ABCDEFG.yaml"), "version: 1\noops: 1\n");
        sidecar.awaitEvent(
                "registry_conflict", event -> event.path("reason").asText().contains("sync-conflict"));
        assertThat(outrider("status").out()).contains("sync-conflict");
        assertThat(outrider("lint").err()).contains("sync-conflict");
    }
}
