package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitStatuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.apply.dns.update.NamedServer;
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

/**
 * One {@code outrider run --haproxy} beside backends that limit its actions. The same fault also hits a backend that
 * allows the action, which shows when Outrider would have acted. HAProxy's own {@code fall} is longer than any test.
 */
@Execution(ExecutionMode.CONCURRENT)
class AllowedActionsIT {
    private static final String CHECK = "default-server check inter 1s fall 1000";
    private static final List<String> STICKY = List.of("cookie", "table", "hash");
    private static final Map<String, List<Application>> SERVERS = new HashMap<>();

    private static NamedServer names;
    private static HaproxyProcess haproxy;
    private static Sidecar sidecar;

    private static final class Application {
        final int port = Sidecar.freePort();
        final AtomicInteger failures = new AtomicInteger();
        final WebServer server;
        volatile int status = 200;
        volatile Duration latency = Duration.ofMillis(50);

        Application(String name) throws IOException {
            server = new WebServer("127.0.0.1", port, (request, _) -> {
                if (request.path().equals("/health")) {
                    return HttpMessage.answer(200, Map.of(), "");
                }
                QueuedApplication.sleep(latency);
                failures.addAndGet(status == 200 ? 0 : 1);
                return HttpMessage.answer(status, Map.of(), name);
            });
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        names = new NamedServer(directory);
        HaproxyProcess.Builder file = HaproxyProcess.of(HaproxyVersion.V3_2)
                .section("resolvers names", List.of("nameserver one 127.0.0.1:" + names.port()));
        web(file, "failing");
        web(file, "slow");
        web(file, "cookie", "cookie SERVER insert");
        web(file, "table", "stick-table type ip size 1k", "stick on src");
        web(file, "hash", "balance source");
        database(file, "database");
        database(file, "eager");
        List<Application> found = applications("srv");
        names.add("srv.example.org A 127.0.0.1");
        for (Application application : found) {
            names.add("_web._tcp.example.org SRV 1 2560 " + application.port + " srv.example.org.");
        }
        file.httpFrontend("to-srv", "srv")
                .backend(
                        "srv",
                        "mode http",
                        "balance roundrobin",
                        CHECK,
                        "server-template web 2 _web._tcp.example.org resolvers names resolve-prefer ipv4 resolve-opts allow-dup-ip init-addr none");
        haproxy = file.start();
        sidecar = new Sidecar(directory)
                .watcher("")
                .services("tcp: {eager: {actions: {mark_down: on}}}\n")
                .start("--haproxy", haproxy.socket());
        SERVERS.keySet().forEach(backend -> awaitStatuses(sidecar, backend, "up", "up"));
        soon(() -> assertThat(sidecar.get("/api/v1/backends").json().findValues("last_check"))
                .hasSize(2 * SERVERS.size()));
    }

    private static List<Application> applications(String backend) throws IOException {
        SERVERS.put(backend, List.of(new Application("one"), new Application("two")));
        return SERVERS.get(backend);
    }

    private static void web(HaproxyProcess.Builder file, String backend, String... settings) throws IOException {
        List<Application> servers = applications(backend);
        List<String> lines = new ArrayList<>(
                List.of("mode http", "balance roundrobin", "option httpchk GET /health", "timeout check 10s", CHECK));
        lines.addAll(List.of(settings));
        lines.add("server one 127.0.0.1:%d cookie one".formatted(servers.getFirst().port));
        lines.add("server two 127.0.0.1:%d cookie two".formatted(servers.getLast().port));
        file.httpFrontend("to-" + backend, backend).section("backend " + backend, lines);
    }

    private static void database(HaproxyProcess.Builder file, String backend) throws IOException {
        List<Application> servers = applications(backend);
        file.backend(
                backend,
                CHECK,
                "server one 127.0.0.1:" + servers.getFirst().port,
                "server two 127.0.0.1:" + servers.getLast().port + " backup");
    }

    @AfterAll
    static void stop() {
        try {
            sidecar.close();
        } finally {
            haproxy.close();
            names.close();
            SERVERS.values().stream().flatMap(List::stream).forEach(application -> application.server.close());
        }
    }

    private static Regulars clients(String backend) {
        return new Regulars(2, () -> ComparedHaproxy.request(haproxy.port("to-" + backend)));
    }

    private static List<ServerState> servers(String backend) {
        return haproxy.read().byBackend().get(backend);
    }

    @Test
    void errorsMoveNoStickyClientToAnotherServer() {
        List<Regulars> sticky = STICKY.stream().map(AllowedActionsIT::clients).toList();
        try (Regulars plain = clients("failing")) {
            List<Application> broken =
                    new ArrayList<>(List.of(SERVERS.get("failing").getFirst()));
            for (int at = 0; at < STICKY.size(); at++) {
                Regulars clients = sticky.get(at);
                soon(() -> assertThat(clients.latest(10))
                        .hasSize(10)
                        .containsOnly(clients.latest(1).getFirst()));
                broken.add(SERVERS.get(STICKY.get(at)).get(clients.latest(1).contains("one") ? 0 : 1));
            }
            broken.forEach(application -> application.status = 500);

            sidecar.awaitEvent(
                    "backend_ejected", event -> event.path("service").asText().equals("failing"));
            soon(() -> assertThat(plain.latest(40)).containsOnly("two"));

            assertThat(sticky)
                    .allSatisfy(clients -> assertThat(clients.latest(20)).containsOnly(ComparedHaproxy.FAILED));
            assertThat(STICKY)
                    .allSatisfy(backend ->
                            assertThat(servers(backend)).allMatch(server -> server.serving() && server.weight() == 1));
            soon(() -> assertThat(sidecar.get("/api/v1/overview").json().findValuesAsText("subject"))
                    .contains("cookie"));
        } finally {
            sticky.forEach(Regulars::close);
        }
    }

    @Test
    void aDeadDatabaseIsReportedAndKeepsItsWritersUntilItsFallUnlessTheUserOptsIn() {
        SERVERS.get("database").getFirst().server.close();
        SERVERS.get("eager").getFirst().server.close();

        awaitStatuses(sidecar, "database", "down", "up");
        soon(() -> assertThat(servers("eager").getFirst().serving()).isFalse());

        assertThat(servers("database").getFirst().serving()).isTrue();
        assertThat(Artefact.runIn(sidecar.directory(), "explain", "database").out())
                .contains("only watched, because clients would move to the 'backup' two")
                .containsPattern("→ .* ready +weight +1 .*Outrider does not take it out");
    }

    @Test
    void theWeightsOfSrvRecordsStay() {
        List.of("srv", "slow").forEach(backend -> SERVERS.get(backend).getFirst().latency = Duration.ofMillis(600));
        try (Regulars _ = clients("srv");
                Regulars _ = clients("slow")) {
            soon(() -> assertThat(2 * servers("slow").getFirst().weight())
                    .isLessThan(servers("slow").getLast().weight()));

            assertThat(servers("srv")).extracting(ServerState::weight).containsExactly(10, 10);
            assertThat(sidecar.get("/api/v1/services/srv").json().findValues("share"))
                    .isEmpty();
        }
    }

    @Test
    void theLogAndTheStatusHaveOneLineForEachBackend() {
        sidecar.awaitEvent(
                "haproxy_backend_actions",
                event -> event.path("reason")
                        .asText()
                        .equals("only watched, because 'stick on' keeps clients at one server"));

        assertThat(Artefact.runIn(sidecar.directory(), "status").out())
                .contains(
                        "  slow: early mark-down, weights, ejection\n",
                        "  cookie: only watched, because 'cookie' keeps clients at one server\n",
                        "  srv: early mark-down; no weights or ejection, because SRV records set the weights\n",
                        "  eager: early mark-down (opted in); ");
    }
}
