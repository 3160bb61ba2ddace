package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitStatuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.apply.haproxy.HaproxyProcess;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.QueuedApplication;
import org.bolabaden.outrider.endtoend.rig.Regulars;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Errors, blips and deploys beside one {@code outrider run --haproxy} with its defaults. Each test has a backend of its
 * own.
 */
@Execution(ExecutionMode.CONCURRENT)
class FollowedRoutineIT {
    private static final Map<String, List<Application>> BACKENDS = new HashMap<>();
    private static HaproxyProcess haproxy;
    private static Sidecar sidecar;

    private static final class Application implements WebServer.Handler {
        final int port = Sidecar.freePort();
        final AtomicInteger failedChecks = new AtomicInteger();
        final String name;
        volatile int health = 200;
        volatile int pages = 200;
        volatile Duration latency = Duration.ofMillis(100);
        WebServer server;

        Application(String name) throws IOException {
            this.name = name;
            start();
        }

        void start() throws IOException {
            server = new WebServer("127.0.0.1", port, this);
        }

        @Override
        public HttpMessage answer(HttpMessage request, Socket connection) {
            if (request.path().equals("/health")) {
                failedChecks.addAndGet(health == 200 ? 0 : 1);
                return HttpMessage.answer(health, Map.of(), "");
            }
            QueuedApplication.sleep(latency);
            return HttpMessage.answer(pages, Map.of(), name);
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        HaproxyProcess.Builder file = HaproxyProcess.of(HaproxyVersion.V3_2);
        backend(file, "failing", "roundrobin", "");
        backend(file, "slow", "random", "");
        backend(file, "patient", "roundrobin", "inter 1s fall 1000");
        backend(file, "deployed", "roundrobin", "inter 500ms");
        haproxy = file.start();
        sidecar = new Sidecar(directory).watcher("").start("--haproxy", haproxy.socket());
        BACKENDS.values().stream()
                .flatMap(List::stream)
                .forEach(one -> soon(() -> assertThat(sidecar.backend("127.0.0.1:" + one.port)
                                .at("/last_check/passed")
                                .asBoolean())
                        .isTrue()));
    }

    private static void backend(HaproxyProcess.Builder file, String name, String balance, String options)
            throws IOException {
        BACKENDS.put(name, List.of(new Application("one"), new Application("two")));
        List<String> lines = new ArrayList<>(
                List.of("mode http", "balance " + balance, "option httpchk GET /health", "timeout check 10s"));
        BACKENDS.get(name)
                .forEach(one -> lines.add("server %s 127.0.0.1:%d check %s".formatted(one.name, one.port, options)));
        file.httpFrontend("to-" + name, name).section("backend " + name, lines);
    }

    @AfterAll
    static void stop() {
        try {
            sidecar.close();
        } finally {
            haproxy.close();
            BACKENDS.values().stream().flatMap(List::stream).forEach(one -> one.server.close());
        }
    }

    private static Regulars clients(String backend) {
        return new Regulars(3, () -> ComparedHaproxy.request(haproxy.port("to-" + backend)));
    }

    @Test
    void aServerThatPassesItsCheckAndFailsItsClientsIsEjectedAndAnotherBackendIsStillWeighted() {
        BACKENDS.get("failing").getFirst().pages = 500;
        try (Regulars failing = clients("failing");
                Regulars _ = clients("slow")) {
            soon(() -> assertThat(failing.latest(20)).containsOnly("two"));

            BACKENDS.get("slow").getFirst().latency = Duration.ofMillis(800);

            soon(() -> assertThat(2 * haproxy.server("slow", "one").weight())
                    .isLessThan(haproxy.server("slow", "two").weight()));
        }
    }

    @Test
    void theFilesFallRidesOutAFailingCheckUntilClientsFailToo() {
        Application first = BACKENDS.get("patient").getFirst();
        try (Regulars clients = clients("patient")) {
            first.health = 503;
            soon(() -> assertThat(first.failedChecks).hasValueGreaterThan(12));
            assertThat(haproxy.server("patient", "one").serving()).isTrue();

            first.pages = 503;

            awaitStatuses(sidecar, "patient", "down", "up");
            soon(() -> assertThat(clients.latest(10)).containsOnly("two"));
        }
    }

    @Test
    void threeDeploysInARowAreNoFlapping() throws IOException {
        Application first = BACKENDS.get("deployed").getFirst();
        for (int deploy = 0; deploy < 3; deploy++) {
            first.server.close();
            awaitStatuses(sidecar, "deployed", "down", "up");
            first.start();
            awaitStatuses(sidecar, "deployed", "up", "up");
            soon(() -> assertThat(haproxy.server("deployed", "one").serving()).isTrue());
        }
    }
}
