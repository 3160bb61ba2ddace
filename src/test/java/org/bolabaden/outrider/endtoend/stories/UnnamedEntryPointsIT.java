package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * watcher.yaml names no entry point, no API and no discovery, and Traefik's entry point for HTTPS leaves TLS to the
 * routers.
 */
@GuardsOrWrites
class UnnamedEntryPointsIT {
    private static final int USUAL_API_PORT = 8080;

    @TempDir
    static Path directory;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode node;
    private static FleetClient stranger;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 1);
        node = fleet.node(1);
        node.outrider().unset("discovery");
        fleet.services("""
                http:
                  open.example.org: {cache: "static, 10m", backends: ['alder:%1$d']}
                  staff.example.org: {middlewares: [login@file], backends: ['alder:%1$d']}
                  office.example.org: {allow: [192.0.2.0/24], backends: ['alder:%1$d']}
                  counted.example.org: {rate_limit: 2/1h, cache: "static, 10m", backends: ['alder:%1$d']}
                  theirs.example.org: {backends: ['alder:%1$d']}
                  passed.example.org: {backends: ['alder:%1$d']}
                  old.example.org: {backends: ['alder:%1$d']}
                """.formatted(EchoApplication.PORT));
        node.label("own", """
                http:
                  middlewares: {login: {basicAuth: {users: ['%s']}}}
                  services: {own: %s}
                  routers:
                    theirs: {rule: 'Host(`theirs.example.org`)', priority: 5, tls: {}, service: own, middlewares: [login]}
                    old: {rule: 'Host(`older.example.org`, `old.example.org`)', ruleSyntax: v2, priority: 5, tls: {}, service: own, middlewares: [login]}
                tcp:
                  services: {passed: {loadBalancer: {servers: [{address: '127.0.0.1:1'}]}}}
                  routers:
                    passed: {rule: 'HostSNI(`passed.example.org`)', tls: {passthrough: true}, service: passed}
                """.formatted(AuthServer.BASIC_USER, node.service("own")));
        fleet.start();
        stranger = fleet.client(Source.STRANGER);
        stranger.awaitStatus(200, node, Sites.url("open"));
    }

    private static int status(String url) {
        return stranger.ask(node, url).status();
    }

    @Test
    void aServiceAnswersByHttpsAndStillByPlainHttp() {
        assertThat(status("https://open.example.org/")).isEqualTo(200);
        assertThat(status("https://open.example.org/logo.png")).isEqualTo(200);
        assertThat(status("https://open.alder.example.org/")).isEqualTo(200);
        assertThat(status("http://open.example.org/")).isEqualTo(200);
    }

    @Test
    void aTraefikThatStartsAfterOutriderIsLookedForEverySecondAndThenServesHttps() {
        node.outrider().stop();
        node.traefik().stop();
        List<Instant> searches = new CopyOnWriteArrayList<>();
        try (WebServer _ = node.serve(USUAL_API_PORT, (_, _) -> {
            searches.add(Instant.now());
            return HttpMessage.answer(404, Map.of(), "");
        })) {
            node.outrider().start();

            eventually(() -> assertThat(pausesBetween(searches))
                    .anyMatch(pause -> pause.toMillis() >= 1_000 && pause.toMillis() < 4_000));
        } finally {
            node.traefik().start();
            stranger.awaitStatus(200, node, Sites.url("open"));
        }
    }

    private static List<Duration> pausesBetween(List<Instant> times) {
        return IntStream.range(1, times.size())
                .mapToObj(at -> Duration.between(times.get(at - 1), times.get(at)))
                .toList();
    }

    @Test
    void itsAccessControlHoldsByHttps() {
        assertThat(status("https://staff.example.org/")).isEqualTo(401);
        assertThat(stranger.ask(node, ClientRequest.of(Sites.url("staff")).loggedIn())
                        .status())
                .isEqualTo(200);
        assertThat(status("https://office.example.org/")).isEqualTo(403);
    }

    @Test
    void itsRateLimitHoldsByHttps() {
        assertThat(status("https://counted.example.org/")).isEqualTo(200);
        status("https://counted.example.org/logo.png");

        assertThat(status("https://counted.example.org/")).isEqualTo(429);
    }

    @Test
    void theUsersOwnRoutersKeepTheirHosts() {
        assertThat(status("https://theirs.example.org/")).isEqualTo(401);
        assertThat(status("https://old.example.org/")).isEqualTo(401);
        assertThat(node.dynamic().resolve("outrider.yaml"))
                .content()
                .contains("\"passed.example.org\":")
                .doesNotContain("passed.example.org:https");
    }
}
