package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitStatuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitVerdict;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;
import static org.bolabaden.outrider.endtoend.rig.QueuedApplication.sleep;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's command beside HAProxy 3.2, with a plain, a sticky and a database backend. Three HAProxies share the
 * servers and get the same requests: one alone, one with a dry run, and one with Outrider. The phases last fixed times,
 * because they are what is compared.
 */
class LongMainJob {
    private static final List<String> BACKENDS = List.of("plain", "sticky", "database");
    private static final List<String> PHASES = List.of("deploy", "slow", "stall");
    // HAProxy's retries give up after 3 s, and its fall takes 4 s at least.
    private static final Duration RESTART = Duration.ofMillis(3_600);

    private final Map<String, List<Application>> servers = new LinkedHashMap<>();
    private final Map<String, HaproxyProcess> proxies = new LinkedHashMap<>();
    private final Map<List<String>, Tally> tallies = new ConcurrentHashMap<>();
    private final List<AutoCloseable> started = new ArrayList<>();
    private volatile String phase = "start";

    @TempDir
    Path directory;

    /**
     * What the clients of one backend got in one phase. A client has moved if another server than its own has answered.
     */
    private record Tally(LongAdder served, LongAdder failed, LongAdder moved, LongAdder millis) {
        long mean() {
            return millis.sum() / Math.max(1, served.sum());
        }
    }

    private static final class Application {
        final int port = Sidecar.freePort();
        final String name;
        volatile Duration latency = Duration.ofMillis(40);
        WebServer server;

        Application(String name) throws IOException {
            this.name = name;
            start();
        }

        void start() throws IOException {
            server = new WebServer("127.0.0.1", port, (request, _) -> {
                sleep(request.path().equals("/health") ? Duration.ZERO : latency);
                return HttpMessage.answer(200, Map.of(), name);
            });
        }
    }

    @AfterEach
    void stop() throws Exception {
        phase = "end";
        for (AutoCloseable part : started.reversed()) {
            part.close();
        }
        servers.values().stream().flatMap(List::stream).forEach(application -> application.server.close());
    }

    @Test
    void plainClientsFareBetterAndNoSessionOrWriterMoves() throws Exception {
        for (String backend : BACKENDS) {
            servers.put(backend, List.of(new Application("s0"), new Application("s1"), new Application("s2")));
        }
        Stream.of("alone", "dry run", "outrider").forEach(name -> proxies.put(name, haproxy()));
        Sidecar observer = sidecar("dry run", "--observe");
        Sidecar sidecar = sidecar("outrider");
        Thread clients = Thread.startVirtualThread(this::sendRequests);
        sleep(Duration.ofSeconds(10));

        phase = "deploy";
        for (int server = 0; server < 3; server++) {
            restart(server);
        }
        phase = "slow";
        servers.values().forEach(pool -> pool.getFirst().latency = Duration.ofMillis(400));
        sleep(Duration.ofSeconds(25));
        phase = "stall";
        for (int stall = 0; stall < 2; stall++) {
            signal("-STOP");
            sleep(Duration.ofSeconds(4));
            signal("-CONT");
            sleep(Duration.ofSeconds(6));
        }
        phase = "recovery";
        servers.values().forEach(pool -> pool.getFirst().latency = Duration.ofMillis(40));
        soon(() -> assertThat(proxies.get("outrider").read().servers().values())
                .allMatch(server -> server.serving() && server.weight() == 1));
        awaitVerdict(sidecar, "All is well");
        phase = "end";
        clients.join();

        print(sidecar, observer);
        assertThat(tallies.values()).allMatch(tally -> tally.moved.sum() == 0);
        assertThat(tally("outrider", "plain", "deploy").failed.sum())
                .isLessThan(tally("alone", "plain", "deploy").failed.sum());
        assertThat(tally("outrider", "plain", "slow").mean())
                .isLessThan(tally("alone", "plain", "slow").mean() / 2);
        assertThat(BACKENDS)
                .allMatch(backend -> tally("outrider", backend, "stall").failed.sum() == 0);
        assertThat(proxies.get("dry run").read().servers().values())
                .allMatch(server -> server.serving() && server.weight() == 1);
    }

    private HaproxyProcess haproxy() {
        HaproxyProcess.Builder file = HaproxyProcess.of(HaproxyVersion.V3_2);
        servers.forEach((backend, pool) -> {
            boolean database = backend.equals("database");
            List<String> lines = new ArrayList<>(
                    database
                            ? List.of("default-server fall 5")
                            : List.of("mode http", "balance roundrobin", "option httpchk GET /health"));
            lines.add(backend.equals("sticky") ? "cookie SERVER insert" : "");
            pool.forEach(server -> lines.add("server %s 127.0.0.1:%d check %s"
                    .formatted(
                            server.name,
                            server.port,
                            !database ? "cookie " + server.name : server == pool.getFirst() ? "" : "backup")));
            (database ? file.frontend("to-" + backend, backend) : file.httpFrontend("to-" + backend, backend))
                    .section("backend " + backend, lines);
        });
        HaproxyProcess haproxy = file.start();
        started.add(haproxy);
        return haproxy;
    }

    private Sidecar sidecar(String proxy, String... options) throws IOException {
        Sidecar sidecar = new Sidecar(Files.createDirectory(directory.resolve(proxy.replace(' ', '-'))));
        started.add(sidecar);
        sidecar.watcher("")
                .start(Stream.concat(Stream.of("--haproxy", proxies.get(proxy).socket()), Stream.of(options))
                        .toArray(String[]::new));
        BACKENDS.forEach(backend -> awaitStatuses(sidecar, backend, "up", "up", "up"));
        return sidecar;
    }

    private void restart(int server) throws IOException {
        servers.values().forEach(pool -> pool.get(server).server.close());
        sleep(RESTART);
        for (List<Application> pool : servers.values()) {
            pool.get(server).start();
        }
        sleep(Duration.ofSeconds(8));
    }

    private void signal(String signal) throws Exception {
        for (HaproxyProcess haproxy : proxies.values()) {
            assertThat(new ProcessBuilder("kill", signal, Long.toString(haproxy.pid()))
                            .start()
                            .waitFor())
                    .isZero();
        }
    }

    /** Sends twenty requests a second to each backend of each HAProxy, for five minutes at most. */
    private void sendRequests() {
        for (int request = 0; request < 6_000 && !phase.equals("end"); request++) {
            String session = "s" + request % 3;
            proxies.keySet()
                    .forEach(proxy -> BACKENDS.forEach(
                            backend -> Thread.startVirtualThread(() -> request(proxy, backend, session))));
            sleep(Duration.ofMillis(50));
        }
    }

    private void request(String proxy, String backend, String session) {
        Tally tally = tally(proxy, backend, phase);
        long began = System.nanoTime();
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), proxies.get(proxy).port("to-" + backend))) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: shop\r\nConnection: close\r\nCookie: SERVER=%s\r\n\r\n"
                            .formatted(session)
                            .getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            if (!response.startsWith("HTTP/1.1 200")) {
                throw new IOException(response);
            }
            tally.served.increment();
            tally.millis.add(Duration.ofNanos(System.nanoTime() - began).toMillis());
            tally.moved.add(
                    backend.equals("plain") || response.endsWith(backend.equals("sticky") ? session : "s0") ? 0 : 1);
        } catch (IOException failed) {
            tally.failed.increment();
        }
    }

    private Tally tally(String proxy, String backend, String during) {
        return tallies.computeIfAbsent(
                List.of(proxy, backend, during),
                _ -> new Tally(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder()));
    }

    private void print(Sidecar sidecar, Sidecar observer) {
        StringBuilder table = new StringBuilder(
                "| served / failed / moved / mean ms | " + String.join(" | ", proxies.keySet()) + " |\n");
        PHASES.forEach(during -> BACKENDS.forEach(backend -> {
            table.append("| ").append(during).append(", ").append(backend);
            proxies.keySet().stream()
                    .map(proxy -> tally(proxy, backend, during))
                    .forEach(tally -> table.append(
                            " | %s / %s / %s / %d".formatted(tally.served, tally.failed, tally.moved, tally.mean())));
            table.append(" |\n");
        }));
        System.out.println(table);
        System.out.println(Artefact.runIn(sidecar.directory(), "status").out());
        System.out.println(Artefact.runIn(observer.directory(), "observed").out());
    }
}
