package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** services.yaml becomes Traefik's dynamic file, with every verdict in it: with the real Traefik. */
@Execution(ExecutionMode.CONCURRENT)
class RenderedTraefikIT {
    @TempDir
    Path directory;

    private TraefikProcess traefik;
    private Nginx local;
    private Nginx peer;
    private Sidecar sidecar;
    private Path output;

    @BeforeEach
    void start() {
        traefik = TraefikProcess.traefik()
                .oftenChanged()
                .entryPoint("web")
                .settings("metrics: {prometheus: {}}\n")
                .start();
        output = traefik.provided().resolve("bolabaden.yaml");
        local = new Nginx("local", directory, "127.0.0.11", Sidecar.freePort()).start();
        peer = new Nginx("peer", directory, "127.0.0.12", Sidecar.freePort()).start();
        sidecar = new Sidecar(directory)
                .watcher("node: 127.0.0.11%ntraefik: {metrics: \"%s\"}%n".formatted(traefik.metrics())
                        + "templates: [{input: \"builtin:traefik-http\", output: %s}]%n".formatted(output))
                .services(services(""))
                .start();
        awaitAnswerers("site.example.org", "local");
    }

    @AfterEach
    void stopAll() {
        sidecar.close();
        traefik.close();
        local.close();
        peer.close();
    }

    private String services(String more) {
        return """
                version: 1
                http:
                  site.example.org:
                    aliases: [other.example.org]
                    check: {path: /_healthz}
                    backends:
                      - {host: 127.0.0.11, port: %d}
                      - {host: 127.0.0.12, port: %d}
                """.formatted(local.port(), peer.port()) + more;
    }

    private Client clients(String host) {
        return new Client(traefik.port("web"), host);
    }

    private void awaitAnswerers(String host, String... names) {
        await().atMost(Sidecar.TIMEOUT).until(() -> clients(host).answerers(6).equals(Set.of(names)));
    }

    @Test
    void aChangeOfTheRegistryIsLiveInTraefikWhoseCountsAreInTheMetrics() {
        awaitAnswerers("other.example.org", "local");

        sidecar.services(
                services("  new.example.org: {backends: [{host: 127.0.0.12, port: %d}]}%n".formatted(peer.port())));

        awaitAnswerers("new.example.org", "peer");
        awaitAnswerers("site.example.org", "local");
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(metrics())
                        .contains("outrider_traefik_up 1.0")
                        .containsPattern(
                                "outrider_traefik_requests_total\\{service=\"site.example.org\",code=\"2xx\"} [1-9]")
                        .containsPattern(
                                "outrider_traefik_response_seconds_sum\\{service=\"site.example.org\"} [0-9]"));
        Promtool.acceptsWithoutAWord(metrics());
    }

    private String metrics() {
        return sidecar.get("/metrics", "text/plain").body();
    }

    @Test
    void oneThatIsHeldForComingAndGoingTakesOverAtOnceWhenTheOtherDies() {
        sidecar.close();
        // Traefik repeats no request that it wrote to a kept connection before it saw that one end.
        peer.kill();
        peer.withoutKeepAlive().start();
        sidecar.watcher("""
                        node: elsewhere
                        health_checks: {flap: {half_life: 60s, suppress: 1800, reuse: 1500}}
                        traefik: {passive_checks: true}
                        templates: [{input: "builtin:traefik-http", output: %s}]
                        """.formatted(output)).start();
        sidecar.awaitStatus(local.endpoint(), "up");
        for (String then : List.of("up", "held")) {
            local.kill();
            sidecar.awaitStatus(local.endpoint(), "down");
            local.start();
            sidecar.awaitStatus(local.endpoint(), then);
        }
        awaitAnswerers("site.example.org", "peer");

        // The peer answered alone before, too: Traefik has the file with the held one a moment later.
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> traefik.live("services", "site.example.org:peers")
                        .filter(pool -> pool.path("loadBalancer").has("passiveHealthCheck"))
                        .isPresent());
        awaitAnswerers("site.example.org", "peer");

        peer.kill();

        assertThat(clients("site.example.org").answerers(30)).containsExactly("local");
    }

    @Test
    void aBackendThatFailsOnlyItsCheckMakesWayForItsPeerAndComesBack() {
        local.kill();
        local.health("return 503").start();
        sidecar.awaitStatus(local.endpoint(), "down");
        awaitAnswerers("site.example.org", "peer");

        local.kill();
        local.health("return 200").start();
        awaitAnswerers("site.example.org", "local");
    }

    @Test
    void aLoginThatTraefikAsksForLaterIsNotGoneRound() {
        traefik.write("theirs.yaml", """
                http:
                  routers:
                    theirs: {rule: "Host(`site.example.org`)", service: noop@internal, middlewares: [auth]}
                  middlewares:
                    auth: {basicAuth: {users: ["me:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g="]}}
                """);

        sidecar.awaitEvent("router_held", event -> event.path("reason").asText().contains("middlewares: [auth@file]"));
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> traefik.live("routers", "site.example.org").isEmpty());
        assertThat(sidecar.get("/api/v1/status").body()).contains("theirs@file");

        sidecar.services(services("").replace("aliases:", "middlewares: [auth@file]\n    aliases:"));
        sidecar.awaitEvent("router_released", event -> true);
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> traefik.live("routers", "site.example.org").isPresent());
    }
}
