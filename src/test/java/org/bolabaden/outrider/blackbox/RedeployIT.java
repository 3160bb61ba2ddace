package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code outrider redeploy}: a service is replaced on a node while clients come. */
class RedeployIT {
    @TempDir
    static Path directory;

    private static Nginx here;
    private static Nginx there;
    private static HaproxyProcess haproxy;
    private static Sidecar sidecar;

    @BeforeAll
    static void twoNodesBehindHaproxy() throws IOException {
        here = new Nginx("n1", directory, "127.0.0.11", Sidecar.freePort()).start();
        there = new Nginx("n2", directory, "127.0.0.12", Sidecar.freePort()).start();
        haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                .section(
                        "defaults", List.of("mode tcp", "timeout connect 1s", "timeout client 5m", "timeout server 5m"))
                .frontend("edge", "site")
                .backend("site", "balance roundrobin")
                .start();
        sidecar = new Sidecar(directory)
                .services("""
                version: 1
                nodes: {node1: {address: 127.0.0.11}, node2: {address: 127.0.0.12}}
                tcp:
                  site:
                    port: 8080
                    check: {type: http, path: /_healthz}
                    backends: ["node1:%d", "node2:%d"]
                """.formatted(here.port(), there.port()))
                .watcher("""
                node: node1
                haproxy: {socket: %s}
                health_checks: {interval: 500ms, timeout: 300ms, flap: off}
                """.formatted(haproxy.socket()));
        sidecar.start();
    }

    @AfterAll
    static void stop() {
        sidecar.close();
        haproxy.close();
        here.close();
        there.close();
    }

    @BeforeEach
    void bothServe() {
        if (!drains().isEmpty()) {
            Artefact.runIn(directory, "undrain", "site/node1:" + here.port());
        }
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> Stream.of(here, there)
                        .allMatch(node -> sidecar.backend((node == here ? "node1:" : "node2:") + node.port())
                                .path("up")
                                .asBoolean()));
    }

    private static String drains() {
        String drains = sidecar.get("/api/v1/drains").body();
        return drains.equals("[]") ? "" : drains;
    }

    private static Artefact.Ended redeploy(String name, String... command) {
        return Artefact.run(Stream.concat(
                        Stream.of("--config", directory.toString(), "redeploy", "--timeout", "5s", name, "--"),
                        Stream.of(command))
                .toArray(String[]::new));
    }

    @Test
    void clientsDoNotNoticeThatAServiceIsReplaced() {
        Path begun = directory.resolve("begun");
        Path done = directory.resolve("done");
        try (Client.Load load = new Client(haproxy.port("edge")).every(5)) {
            CompletableFuture<Artefact.Ended> command = CompletableFuture.supplyAsync(() -> redeploy(
                    "site",
                    "sh",
                    "-c",
                    "echo replaced; touch " + begun + "; until [ -e " + done + " ]; do sleep 0.05; done"));
            await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(begun));
            assertThat(drains()).contains("redeploy");
            here.kill();
            here.start();
            done.toFile().mkdir();

            assertThat(command.join())
                    .satisfies(ended -> assertThat(ended.out()).isEqualTo("replaced\n"))
                    .returns(0, Artefact.Ended::exit);
            load.stop();
            assertThat(load.failures(Set.of("n1", "n2"))).isEmpty();
        }
        assertThat(drains()).isEmpty();
    }

    @Test
    @Tag("long")
    void itPrintsWhatTheUserTypedAndFailsIfClientsDid() {
        Path begun = directory.resolve("hurting");
        Path done = directory.resolve("hurt");
        List<String> words = new ArrayList<>(Artefact.command(
                "--config",
                directory.toString(),
                "redeploy",
                "site",
                "--",
                "sh",
                "-c",
                "touch " + begun + "; until [ -e " + done + " ]; do sleep 0.05; done"));
        CompletableFuture<Artefact.Ended> command = CompletableFuture.supplyAsync(() -> Artefact.ended(words));
        await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(begun));
        here.kill();
        there.kill();
        try (Client.Load load = new Client(haproxy.port("edge")).every(5)) {
            await().atMost(Sidecar.TIMEOUT).until(() -> load.requests() > 5);
        } finally {
            here.start();
            there.start();
            done.toFile().mkdir();
        }

        assertThat(command.join().err()).contains("$ sh -c 'touch", "requests for site failed on this node");
        assertThat(command.join().exit()).isEqualTo(1);
    }

    @Test
    void aCommandThatFailsLeavesEverythingAsItWasAndItsExitCode() {
        Artefact.Ended failed = redeploy("site", "sh", "-c", "exit 7");
        Artefact.Ended missing = redeploy("site", "no-such-program");

        assertThat(failed.exit()).isEqualTo(7);

        assertThat(missing.exit()).isEqualTo(2);

        assertThat(drains()).isEmpty();
    }

    @Test
    void whatDoesNotAnswerAfterwardsStaysOutAndTheNextStepIsNamed() {
        here.kill();
        try {
            Artefact.Ended ended = redeploy("site", "true");

            assertThat(ended.exit()).isEqualTo(1);
            assertThat(ended.err()).contains("outrider undrain site/node1:" + here.port());
            assertThat(drains()).contains("redeploy");
        } finally {
            here.start();
        }
    }

    /** Docker's list with the container behind node1's backend, and a sick one of another project. */
    private static String listed(String health) {
        return """
                [{"Names": ["/site-web-1"], "Status": "Up 3 seconds (%s)", "Ports": [{"PrivatePort": 80, "PublicPort": %d}]},
                 {"Names": ["/other-site-1"], "Status": "Up 2 days (unhealthy)", "Labels": {"com.docker.compose.service": "site"}}]
                """.formatted(health, here.port());
    }

    private static CompletableFuture<Artefact.Ended> redeployBeside(StandInDocker docker, String... options) {
        List<String> words = new ArrayList<>(List.of("env", "DOCKER_HOST=unix://" + docker.socket()));
        words.addAll(Artefact.command("--config", directory.toString(), "redeploy"));
        words.addAll(List.of(options));
        words.addAll(List.of("site", "--", "true"));
        return CompletableFuture.supplyAsync(() -> Artefact.ended(words));
    }

    @Test
    @Tag("long")
    void aContainerComesBackOnlyOnceDockerCallsItHealthy() throws IOException {
        try (StandInDocker docker = new StandInDocker(directory).runs(listed("health: starting"))) {
            CompletableFuture<Artefact.Ended> command = redeployBeside(docker);
            // Twelve rounds, in which Outrider's own check passes several times.
            await().atMost(Sidecar.TIMEOUT).until(() -> docker.asked().size() >= 24 || command.isDone());
            assertThat(drains()).contains("redeploy");

            docker.runs(listed("healthy"));

            assertThat(command.join().err()).contains("site answers, and is back");
            assertThat(drains()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void aContainerThatDockerCallsUnhealthyStaysOutThoughItAnswers() throws IOException {
        try (StandInDocker docker = new StandInDocker(directory).runs(listed("unhealthy"))) {
            Artefact.Ended ended = redeployBeside(docker, "--timeout", "2s").join();

            assertThat(ended.exit()).isEqualTo(1);
            assertThat(ended.err()).contains("after 2 s: Docker calls site-web-1 unhealthy");
            assertThat(drains()).contains("redeploy");
        }
    }

    @Test
    void whatNobodyElseServesNeedsConsentAndIsNoSuccess() {
        there.kill();
        try {
            sidecar.awaitStatus("node2:" + there.port(), "down");

            Artefact.Ended asked = redeploy("site", "echo", "done");
            Artefact.Ended told = Artefact.run(
                    "--config", directory.toString(), "redeploy", "--anyway", "site", "--", "echo", "done");

            assertThat(asked.exit()).isEqualTo(2);
            assertThat(asked.out()).isEmpty();

            assertThat(told.exit()).isOne();
            assertThat(told.err()).contains("clients may have failed");
            assertThat(told.out()).isEqualTo("done\n");
        } finally {
            there.start();
        }
    }

    @Test
    @Tag("long")
    void whoStopsItIsToldWhatIsOut() throws Exception {
        Path begun = directory.resolve("stopped");
        Path said = directory.resolve("said");
        Process process = Artefact.withoutDocker(new ProcessBuilder(Artefact.command(
                        "--config",
                        directory.toString(),
                        "redeploy",
                        "site",
                        "--",
                        "sh",
                        "-c",
                        "touch " + begun + "; exec sleep 2")))
                .redirectError(said.toFile())
                .start();
        await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(begun));

        process.toHandle().destroy();
        process.waitFor();

        assertThat(said).content().contains("interrupted before the health of", "outrider undrain site/node1:");
        assertThat(drains()).contains("redeploy");
    }
}
