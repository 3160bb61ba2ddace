package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The main job: listed servers beside a hand-written haproxy.cfg, with real programs on every side. */
@Execution(ExecutionMode.CONCURRENT)
class TrafficIT {
    @TempDir
    Path directory;

    private HaproxyProcess haproxy;
    private Nginx one;
    private Nginx two;
    private Sidecar sidecar;

    @BeforeEach
    void backends() {
        one = new Nginx("one", directory, "127.0.0.11", Sidecar.freePort()).start();
        two = new Nginx("two", directory, "127.0.0.12", Sidecar.freePort()).start();
        sidecar = new Sidecar(directory);
        services(100, 100);
    }

    @AfterEach
    void stopAll() {
        sidecar.close();
        if (haproxy != null) {
            haproxy.close();
        }
        one.close();
        two.close();
    }

    private void services(int weightOfOne, int weightOfTwo) {
        sidecar.services("""
                tcp:
                  site:
                    port: 8080
                    check: {type: http, path: /_healthz, expect: {status: 200, body: ok}}
                    backends:
                      - {host: 127.0.0.11, port: %d, weight: %d}
                      - {host: 127.0.0.12, port: %d, weight: %d}
                """.formatted(one.port(), weightOfOne, two.port(), weightOfTwo));
    }

    private void start(HaproxyVersion version, String node, String... backend) {
        haproxy = HaproxyProcess.of(version)
                .masterWorker()
                .frontend("edge", "site")
                .backend("site", backend)
                .start();
        sidecar.watcher("node: %s%nhaproxy: {socket: %s}%n".formatted(node, haproxy.socket()))
                .start();
    }

    private void startWithWrittenServers() {
        start(
                HaproxyVersion.V2_6,
                "elsewhere",
                "balance roundrobin",
                "server first " + one.endpoint(),
                "server second " + two.endpoint());
    }

    private Client clients() {
        return new Client(haproxy.port("edge"));
    }

    private void awaitAnswerers(String... names) {
        await().atMost(Sidecar.TIMEOUT).until(() -> clients().answerers(6).equals(Set.of(names)));
    }

    @Tag(Artefact.EVERYDAY)
    @Test
    void theLocalBackendServesAloneAndThePeerTakesOverWhenItDies() {
        start(HaproxyVersion.V2_6, "127.0.0.11", "balance roundrobin");
        awaitAnswerers("one");
        sidecar.awaitStatus(two.endpoint(), "up");
        assertThat(clients().answerers(20)).containsExactly("one");

        one.kill();
        awaitAnswerers("two");

        one.start();
        awaitAnswerers("one");
    }

    @ParameterizedTest
    @EnumSource
    void addedServersShareByWeightAndADeadOneStaysOutOverAReloadAndARestart(HaproxyVersion version) throws Exception {
        services(50, 150);
        start(version, "elsewhere", "balance roundrobin");
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(clients().ask(40)).isEqualTo(Map.of("one", 10, "two", 30)));

        two.kill();
        awaitAnswerers("one");
        long worker = haproxy.read().worker().pid();
        haproxy.reload();
        await().atMost(Sidecar.TIMEOUT).until(() -> haproxy.read().worker().pid() != worker);
        awaitAnswerers("one");

        haproxy.kill();
        await().atMost(Sidecar.TIMEOUT).until(() -> sidecar.get("/health/ready").status() == 503);
        assertThat(sidecar.awaitCause("proxy").path("condition").asText()).isEqualTo("down");
        two.start();
        haproxy.restart();
        awaitAnswerers("one", "two");
    }

    @Test
    void aKillAndARestartOfTheSidecarCostNoRequestAndAStopGivesTheServersBack() {
        startWithWrittenServers();
        await().atMost(Sidecar.TIMEOUT)
                .until(() ->
                        sidecar.backend(two.endpoint()).at("/last_check/passed").asBoolean());
        two.kill();
        two.health("return 503").start();
        sidecar.awaitStatus(two.endpoint(), "down");
        awaitAnswerers("one");

        try (Client.Load load = clients().every(5)) {
            sidecar.kill();
            awaitRequests(load);
            sidecar.start().awaitStatus(two.endpoint(), "down");
            awaitRequests(load);
            load.stop();
            assertThat(load.failures(Set.of("one"))).isEmpty();
        }

        assertThat(sidecar.stop()).isZero();
        assertThat(clients().answerers(10)).containsExactly("one", "two");
    }

    private static void awaitRequests(Client.Load load) {
        long before = load.requests();
        await().atMost(Sidecar.TIMEOUT).until(() -> load.requests() > before + 200);
    }

    @Test
    void aCheckThatHasNeverPassedTakesNoServerOut() {
        for (Nginx backend : List.of(one, two)) {
            backend.kill();
            backend.health("return 404").start();
        }

        startWithWrittenServers();

        for (Nginx backend : List.of(one, two)) {
            sidecar.awaitEvent(
                    "check_never_passed",
                    event -> event.path("backend").asText().equals(backend.endpoint()));
        }
        assertThat(clients().answerers(6)).containsExactly("one", "two");
    }

    @Test
    void aServerWithoutACheckThatFailsOnlyOursServesWhenNoOtherIsLeft() {
        two.kill();
        two.health("return 503").start();
        startWithWrittenServers();
        awaitAnswerers("one");

        one.kill();

        await().atMost(Sidecar.TIMEOUT)
                .until(() -> !haproxy.server("site", "first").serving()
                        && haproxy.server("site", "second").serving());
        assertThat(clients().answerers(8)).containsExactly("two");
    }

    @Test
    void aServerThatHaproxyItselfHasTakenOutIsShownAsOutAndStandsInForNoOther() {
        start(
                HaproxyVersion.V2_6,
                "elsewhere",
                "option httpchk GET /",
                "http-check expect rstring one",
                "server first " + one.endpoint(),
                "server second %s check inter 200ms".formatted(two.endpoint()));

        await().atMost(Sidecar.TIMEOUT)
                .until(() -> sidecar.backend(two.endpoint()).at("/out/state").asText(), "down"::equals);

        assertThat(sidecar.backend(two.endpoint()).path("serving").asBoolean()).isFalse();
        assertThat(sidecar.get("/metrics", "text/plain").body())
                .contains("outrider_service_healthy_backends{service=\"site\"} 1");
        assertThat(Artefact.runIn(directory, "drain", "site/" + one.endpoint()).exit())
                .isEqualTo(2);
    }

    @Test
    void aServiceThatHaproxyLacksIsNamedAndCannotBeDrained() {
        sidecar.services(
                "http: {site: {backends: ['%s']}, blog: {backends: ['%s']}}".formatted(one.endpoint(), two.endpoint()));

        start(HaproxyVersion.V2_6, "elsewhere", "server first " + one.endpoint());

        assertThat(sidecar.awaitCause("not_steered").path("subject").asText()).isEqualTo("blog");
        assertThat(Artefact.runIn(directory, "drain", "blog").exit()).isEqualTo(2);
    }
}
