package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitStatuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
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

/** One {@code outrider run --haproxy} with its defaults, beside one backend for each test. */
@Execution(ExecutionMode.CONCURRENT)
class FollowedPoolsIT {
    // HAProxy's own check takes no server out in a test's time.
    private static final String PATIENT = "default-server check inter 1s fall 1000";
    private static final String QUICK = "default-server check inter 500ms";
    private static final Map<String, List<Application>> POOLS = new HashMap<>();

    private static HaproxyProcess haproxy;
    private static Sidecar sidecar;
    private static Path colours;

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
        pool(file, "failing", PATIENT);
        pool(file, "sticky", PATIENT, "cookie SERVER insert");
        pool(file, "slow", PATIENT);
        pool(file, "patient", PATIENT);
        pool(file, "deployed", QUICK);
        pool(file, "blue", QUICK);
        pool(file, "green", QUICK);
        colours = Files.writeString(directory.resolve("colours.map"), "active blue\n");
        for (String name : List.of("failing", "sticky", "slow", "patient", "deployed")) {
            file.httpFrontend("to-" + name, name);
        }
        haproxy = file.httpFrontend("to-colour", "blue\n  use_backend %[str(active),map(" + colours + ")]")
                .start();
        sidecar = new Sidecar(directory).watcher("").start("--haproxy", haproxy.socket());
        POOLS.values().stream()
                .flatMap(List::stream)
                .forEach(one -> soon(() -> assertThat(sidecar.backend("127.0.0.1:" + one.port)
                                .at("/last_check/passed")
                                .asBoolean())
                        .isTrue()));
    }

    private static void pool(HaproxyProcess.Builder file, String name, String... settings) throws IOException {
        POOLS.put(name, List.of(new Application("one"), new Application("two")));
        List<String> lines = new ArrayList<>(
                List.of("mode http", "balance roundrobin", "option httpchk GET /health", "timeout check 10s"));
        lines.addAll(List.of(settings));
        POOLS.get(name)
                .forEach(one -> lines.add("server %1$s 127.0.0.1:%2$d cookie %1$s".formatted(one.name, one.port)));
        file.section("backend " + name, lines);
    }

    @AfterAll
    static void stop() {
        try {
            sidecar.close();
        } finally {
            haproxy.close();
            POOLS.values().stream().flatMap(List::stream).forEach(one -> one.server.close());
        }
    }

    private static Regulars clients(String backend) {
        return new Regulars(3, () -> ComparedHaproxy.request(haproxy.port("to-" + backend)));
    }

    private static List<String> subjects() {
        return sidecar.get("/api/v1/overview").json().findValuesAsText("subject");
    }

    @Test
    void aServerThatPassesItsCheckAndFailsItsClientsIsEjectedUnlessTheyStickToIt() {
        try (Regulars plain = clients("failing");
                Regulars sticky = clients("sticky")) {
            // The clients have the cookie of the second server.
            POOLS.get("sticky").getLast().pages = 500;
            POOLS.get("failing").getFirst().pages = 500;

            sidecar.awaitEvent(
                    "backend_ejected", event -> event.path("service").asText().equals("failing"));
            soon(() -> assertThat(plain.latest(20)).containsOnly("two"));
            soon(() -> assertThat(sidecar.get("/metrics", "text/plain").body())
                    .containsPattern("outrider_backend_ejected\\{[^}]*proxy=\"failing\",server=\"one\""));
            soon(() -> assertThat(sticky.latest(10)).containsOnly(ComparedHaproxy.FAILED));
            assertThat(haproxy.read().byBackend().get("sticky"))
                    .allMatch(server -> server.serving() && server.weight() == 1);
            assertThat(sidecar.get("/api/v1/services/sticky").json().at("/actions/allowed"))
                    .isEmpty();
        }
    }

    @Test
    void aServerOfAPairThatBecomesSlowLosesWeight() {
        try (Regulars clients = clients("slow")) {
            assertThat(clients.latest(90)).containsOnly("one", "two");
            POOLS.get("slow").getFirst().latency = Duration.ofMillis(800);

            soon(() -> assertThat(2 * haproxy.server("slow", "one").weight())
                    .isLessThan(haproxy.server("slow", "two").weight()));
        }
    }

    @Test
    void theFilesFallRidesOutAFailingCheckUntilClientsFailToo() {
        Application first = POOLS.get("patient").getFirst();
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
        Application first = POOLS.get("deployed").getFirst();
        for (int deploy = 0; deploy < 3; deploy++) {
            first.server.close();
            awaitStatuses(sidecar, "deployed", "down", "up");
            first.start();
            awaitStatuses(sidecar, "deployed", "up", "up");
            soon(() -> assertThat(haproxy.server("deployed", "one").serving()).isTrue());
        }
    }

    @Test
    void aStoppedColourIsAnOutageOnlyOnceClientsAreSentThere() {
        try (Regulars clients = clients("colour")) {
            soon(() -> assertThat(clients.latest(3)).hasSize(3).isSubsetOf("one", "two"));
            POOLS.get("green").forEach(application -> application.server.close());
            awaitStatuses(sidecar, "green", "down", "down");
            assertThat(subjects()).noneMatch(subject -> subject.startsWith("green"));
            assertThat(sidecar.get("/metrics", "text/plain").body())
                    .contains("outrider_service_muted{service=\"green\",proxy=\"green\"} 1");

            haproxy.byHand("set map " + colours + " active green");
            soon(() -> assertThat(subjects()).contains("green"));
        }
    }
}
