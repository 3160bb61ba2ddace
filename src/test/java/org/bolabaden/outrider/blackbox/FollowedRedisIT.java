package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.health.sentinel.RedisFleet;
import org.bolabaden.outrider.health.sentinel.RedisSecurity;
import org.bolabaden.outrider.health.sentinel.RespClient;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Redis behind a hand-written haproxy.cfg, with an Outrider that is given only the runtime socket and the Sentinels. */
@Execution(ExecutionMode.CONCURRENT)
@GuardsOrWrites
class FollowedRedisIT {
    private static final RedisSecurity SECURITY = RedisSecurity.redisPassword(RedisSite.PASSWORD);

    @TempDir
    Path directory;

    private final int port = Sidecar.freePort();

    @Test
    void aMissingPasswordIsAFaultUntilServicesYamlNamesIt() throws IOException {
        try (RedisFleet fleet = fleet();
                Edge edge = haproxy(fleet).start();
                Sidecar sidecar = new Sidecar(directory).watcher("").services(services(fleet, ""))) {
            sidecar.start("--haproxy", edge.socket().toString());

            assertThat(awaitStatus(sidecar, "Outrider has no password"))
                    .contains(fleet.primary().endpoint(), "add 'password-file: FILE' under tcp.jobs.sentinel")
                    .doesNotContain("All is well");

            sidecar.services(services(fleet, passwordKey(sidecar)));
            awaitStatus(sidecar, "All is well");
        }
    }

    @Test
    void aFailoverEndsTheSessionsInOldWorkersOfAHaproxyThatStartedLater() throws IOException {
        try (RedisFleet fleet = fleet();
                Edge edge = haproxy(fleet);
                Sidecar sidecar = new Sidecar(directory).watcher("")) {
            sidecar.services(services(fleet, passwordKey(sidecar)))
                    .start("--haproxy", edge.socket().toString());
            edge.start().awaitMaster();
            sidecar.awaitEvent(
                    "primary_switched",
                    event -> event.path("to").asText().equals(fleet.primary().endpoint()));
            try (RespClient client = RespClient.to(port, SECURITY, false)) {
                client.ask("INCR", "written");
                long old = edge.worker();
                Debian.run(30, "kill", "-USR2", Long.toString(edge.master()));
                await().atMost(Sidecar.TIMEOUT).until(edge::worker, pid -> pid != 0 && pid != old);

                fleet.sentinels().getFirst().ask("SENTINEL", "FAILOVER", fleet.master());

                sidecar.awaitEvent(
                        "sessions_cut", event -> event.path("reason").asText().endsWith(" 1 in old workers"));
                assertThatIOException().isThrownBy(() -> client.ask("INCR", "written"));
            }
        }
    }

    @Test
    void statusDoesNotSayThatRequestsGoToADeadPrimary() throws IOException {
        try (RedisFleet fleet = fleet();
                Edge edge = haproxy(fleet).start();
                Sidecar sidecar = new Sidecar(directory).watcher("")) {
            sidecar.services(services(fleet, passwordKey(sidecar)))
                    .start("--haproxy", edge.socket().toString());
            awaitStatus(sidecar, "All is well");
            var primary = fleet.primary();

            fleet.sentinels().getFirst().kill();
            primary.kill();

            assertThat(awaitStatus(sidecar, "no backend takes new sessions")).doesNotContain("Requests go to");
        }
    }

    @Test
    void lintTakesAnEntryWithoutBackendsUnlessFilesAreRendered() throws IOException {
        Files.writeString(directory.resolve("services.yaml"), """
                tcp:
                  jobs:
                    sentinel: {master: jobs, sentinels: ["127.0.0.1:1"], password-file: password}
                """);
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("password"), RedisSite.PASSWORD),
                PosixFilePermissions.fromString("rw-rw-rw-"));
        Artefact.Ended alone = Artefact.run("lint", directory.toString());
        Files.writeString(
                directory.resolve("watcher.yaml"), "templates: [{input: 'builtin:haproxy-tcp', output: haproxy.cfg}]");
        Artefact.Ended rendered = Artefact.run("lint", directory.toString());

        assertThat(alone.out()).contains("no mistake found");
        assertThat(alone.err()).contains("outrider run --haproxy SOCKET", "tcp.jobs.sentinel.password-file");
        assertThat(rendered.err()).contains("tcp.jobs: 'backends' is missing");
    }

    private RedisFleet fleet() {
        return RedisFleet.in(directory)
                .security(SECURITY)
                .replicas(1)
                .sentinels(1, 1)
                .start();
    }

    private Edge haproxy(RedisFleet fleet) throws IOException {
        Path file = directory.resolve("haproxy.cfg");
        Edge edge = new Edge(HaproxyVersion.V2_6, file);
        Files.writeString(file, """
                global
                  stats socket %s level admin
                defaults
                  timeout connect 1s
                  timeout client 5m
                  timeout server 5m
                listen jobs
                  bind 127.0.0.1:%d
                  server one %s check
                  server two %s check
                """.formatted(
                        edge.socket(),
                        port,
                        fleet.redis().getFirst().endpoint(),
                        fleet.redis().getLast().endpoint()));
        return edge;
    }

    private String passwordKey(Sidecar sidecar) {
        sidecar.write("password", RedisSite.PASSWORD);
        return ", password-file: " + directory.resolve("password");
    }

    private static String services(RedisFleet fleet, String moreKeys) {
        return "tcp: {jobs: {sentinel: {master: %s, sentinels: ['%s']%s}}}\n"
                .formatted(fleet.master(), fleet.sentinels().getFirst().endpoint(), moreKeys);
    }

    private static String awaitStatus(Sidecar sidecar, String words) {
        return await().atMost(Sidecar.TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> sidecar.get("/api/v1/overview").body(), text -> text.contains(words));
    }
}
