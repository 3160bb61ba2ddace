package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.sentinel.RedisFleet;
import org.bolabaden.outrider.core.health.sentinel.RedisSecurity;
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
    void aMissingPasswordIsAFaultUntilServicesYamlNamesItAndADeadPrimaryTakesTheServiceDown() throws IOException {
        try (RedisFleet fleet = fleet();
                Edge edge = haproxy(fleet).start();
                Sidecar sidecar = new Sidecar(directory).watcher("").services(services(fleet, ""))) {
            sidecar.start("--haproxy", edge.socket().toString());
            soon(() -> assertThat(sidecar.get("/api/v1/overview").json().findValuesAsText("next"))
                    .anyMatch(next -> next.contains("password-file")));

            sidecar.services(services(fleet, passwordKey(sidecar)));
            sidecar.awaitCondition("well");

            var primary = fleet.primary();
            fleet.sentinels().getFirst().kill();
            primary.kill();
            sidecar.awaitCondition("down");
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

        assertThat(alone.exit()).isZero();
        assertThat(alone.err()).contains("outrider run --haproxy SOCKET", "tcp.jobs.sentinel.password-file");
        assertThat(rendered.exit()).isEqualTo(2);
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
}
