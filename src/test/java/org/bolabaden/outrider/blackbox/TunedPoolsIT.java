package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitStatuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.bolabaden.outrider.apply.haproxy.HaproxyProcess;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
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

/** One {@code outrider run --haproxy} with its defaults, beside the backends of careful operators. Each test has its own. */
@Execution(ExecutionMode.CONCURRENT)
class TunedPoolsIT {
    private static final List<String> NAMES = List.of("one", "two", "three");
    private static final Map<String, List<Application>> POOLS = new HashMap<>();
    private static HaproxyProcess haproxy;
    private static Sidecar sidecar;
    private static Path colours;

    private static final class Application {
        final int port = Sidecar.freePort();
        final WebServer server;
        volatile boolean frozen;
        volatile int health = 200;
        volatile int pages = 200;
        volatile Duration latency = Duration.ofMillis(20);

        Application(String name) throws IOException {
            server = new WebServer("127.0.0.1", port, (request, _) -> {
                if (request.path().equals("/health")) {
                    QueuedApplication.sleep(frozen ? latency : Duration.ZERO);
                    return HttpMessage.answer(health, Map.of(), "");
                }
                QueuedApplication.sleep(latency);
                return HttpMessage.answer(
                        request.path().equals("/") && isOutriders(request) ? 200 : pages, Map.of(), name);
            });
        }

        void answer(int status) {
            health = status;
            pages = status;
        }
    }

    /** The front page works for Outrider, so only the clients' requests show a fault. */
    private static boolean isOutriders(HttpMessage request) {
        return request.header("User-Agent").toLowerCase(Locale.ROOT).contains("outrider");
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        HaproxyProcess.Builder file = HaproxyProcess.of(HaproxyVersion.V2_6);
        for (String name : List.of("broken", "slow")) {
            pool(file.httpFrontend("to-" + name, name), name, "check", "balance leastconn", "timeout check 10s");
        }
        pool(
                file.httpFrontend("to-shared", "shared"),
                "shared",
                "check inter 1s fall 1000",
                "balance roundrobin",
                "timeout check 10s");
        for (String name : List.of("seldom", "frozen")) {
            pool(file.httpFrontend("to-" + name, name), name, "check inter 10m fall 1000", "balance roundrobin");
        }
        colours = Files.writeString(directory.resolve("colours.map"), "active blue\n");
        pool(
                file.httpFrontend("to-colour", "blue\n  use_backend %[str(active),map(" + colours + ")]"),
                "blue",
                "check inter 500ms",
                "timeout check 10s");
        pool(file, "green", "check inter 500ms", "timeout check 10s");
        haproxy = file.start();
        sidecar = new Sidecar(directory).watcher("").start("--haproxy", haproxy.socket());
        POOLS.keySet().forEach(name -> awaitStatuses(sidecar, name, "up", "up", "up"));
        soon(() -> assertThat(sidecar.get("/api/v1/backends").json().findValues("last_check"))
                .hasSize(3 * POOLS.size()));
    }

    private static void pool(HaproxyProcess.Builder file, String name, String options, String... settings)
            throws IOException {
        List<String> lines = new ArrayList<>(List.of("mode http", "option httpchk GET /health"));
        lines.addAll(List.of(settings));
        POOLS.put(name, new ArrayList<>());
        for (String server : NAMES) {
            POOLS.get(name).add(new Application(server));
            lines.add("server %s 127.0.0.1:%d %s"
                    .formatted(server, POOLS.get(name).getLast().port, options));
        }
        file.section("backend " + name, lines);
    }

    @AfterAll
    static void stop() {
        try {
            sidecar.close();
        } finally {
            haproxy.close();
            POOLS.values().stream().flatMap(List::stream).forEach(application -> application.server.close());
        }
    }

    private static Regulars clients(String frontend) {
        return new Regulars(2, () -> ComparedHaproxy.request(haproxy.port("to-" + frontend)));
    }

    private static List<ServerState> servers(String backend) {
        return haproxy.read().byBackend().get(backend);
    }

    private static List<String> subjects() {
        return sidecar.get("/api/v1/overview").json().findValuesAsText("subject");
    }

    @Test
    void underLeastconnAServerThatFailsAtOnceIsEjectedAndNamedAsHaproxyNamesIt() {
        try (Regulars clients = clients("broken")) {
            POOLS.get("broken").getFirst().latency = Duration.ZERO;
            POOLS.get("broken").getFirst().pages = 503;

            sidecar.awaitEvent(
                    "backend_ejected", event -> event.path("service").asText().equals("broken"));

            soon(() -> assertThat(clients.latest(40)).hasSize(40).containsOnly("two", "three"));
            soon(() -> assertThat(sidecar.get("/metrics", "text/plain").body())
                    .containsPattern("outrider_backend_ejected\\{[^}]*proxy=\"broken\",server=\"one\"")
                    .containsPattern("outrider_backend_up\\{service=\"broken\"[^}]*proxy=\"broken\",server=\"two\"} 1")
                    .contains("outrider_service_healthy_backends{service=\"broken\",proxy=\"broken\"}"));
        }
    }

    @Test
    void underLeastconnASlowServerRestsUntilItHasRecovered() {
        Application slow = POOLS.get("slow").getFirst();
        try (Regulars _ = clients("slow")) {
            slow.latency = Duration.ofMillis(400);
            soon(() -> assertThat(servers("slow").getFirst().resting()).isTrue());
            assertThat(sidecar.get("/api/v1/services/slow").body()).doesNotContain("HAProxy itself has taken");

            slow.latency = Duration.ofMillis(20);

            soon(() -> assertThat(servers("slow")).allMatch(server -> server.weight() == 1 && !server.resting()));
        }
    }

    @Test
    void aFaultThatAllServersShareIsReportedAndTakesNoneOut() {
        try (Regulars _ = clients("shared")) {
            POOLS.get("shared").forEach(application -> application.answer(503));
            awaitStatuses(sidecar, "shared", "down", "down", "down");
            POOLS.get("shared").forEach(application -> application.answer(200));
            awaitStatuses(sidecar, "shared", "up", "up", "up");

            assertThat(haproxy.byHand("show stat shared 4 -1").lines().filter(row -> row.startsWith("shared,")))
                    .as("how often each server went down")
                    .extracting(row -> row.split(",")[22])
                    .containsExactly("0", "0", "0");
        }
    }

    @Test
    void aServerThatIsSeldomCheckedIsMarkedDownOnceItsClientsFail() {
        try (Regulars _ = clients("seldom")) {
            POOLS.get("seldom").getFirst().answer(503);

            awaitStatuses(sidecar, "seldom", "down", "up", "up");
            soon(() -> assertThat(servers("seldom").getFirst().serving()).isFalse());
        }
    }

    @Test
    void aServerThatIsSeldomCheckedIsMarkedDownWhileItHangs() {
        Application frozen = POOLS.get("frozen").getFirst();
        frozen.frozen = true;
        frozen.latency = Duration.ofSeconds(50);
        try (Regulars _ = new Regulars(8, () -> ComparedHaproxy.request(haproxy.port("to-frozen")))) {
            awaitStatuses(sidecar, "frozen", "down", "up", "up");
            assertThat(sidecar.get("/api/v1/services/frozen").body()).contains("response_timeout");
            frozen.server.close();
        }
    }

    @Test
    void aStoppedColourIsAnOutageOnlyOnceClientsAreSentThere() {
        try (Regulars clients = clients("colour")) {
            soon(() -> assertThat(clients.latest(3)).hasSize(3).isSubsetOf(NAMES));
            POOLS.get("green").forEach(application -> application.server.close());
            awaitStatuses(sidecar, "green", "down", "down", "down");
            assertThat(subjects()).noneMatch(subject -> subject.startsWith("green"));
            assertThat(sidecar.get("/metrics", "text/plain").body())
                    .contains("outrider_service_muted{service=\"green\",proxy=\"green\"} 1");

            haproxy.byHand("set map " + colours + " active green");
            soon(() -> assertThat(subjects()).contains("green"));
        }
    }
}
