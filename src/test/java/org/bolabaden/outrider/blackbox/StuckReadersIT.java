package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Readers who ask for much and then stop reading, on every route, and outsiders who take a connection and say nothing,
 * while a backend dies.
 */
@Tag("long")
class StuckReadersIT {
    private static final int SERVICES = 200;
    private static final int READERS = 72;
    // Together more than any kernel keeps for one connection.
    private static final int QUESTIONS = 100;
    // A verdict takes three checks; the rest is for a machine that is busy.
    private static final Duration SOON = Duration.ofSeconds(15);
    private static final List<String> ROUTES = List.of(
            "GET /metrics",
            "GET /api/v1/status",
            "GET /api/v1/services",
            "GET /api/v1/backends",
            "GET /api/v1/plan",
            "GET /api/v1/registry",
            "GET /api/v1/events",
            "GET /api/v1/page?latency=true",
            "GET /api/v1/local",
            "GET /api/v1/drains",
            "GET /openapi",
            "GET /");

    @TempDir
    Path directory;

    private final List<Socket> readers = new ArrayList<>();
    private ServerSocket silent;
    private HaproxyProcess haproxy;
    private Nginx one;
    private Nginx two;
    private Sidecar sidecar;

    @BeforeEach
    void aSiteAmongManyServices() throws IOException {
        // The kernel accepts the connections, but this server never reads from them.
        silent = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
        one = new Nginx("one", directory, "127.0.0.11", Sidecar.freePort()).start();
        two = new Nginx("two", directory, "127.0.0.12", Sidecar.freePort()).start();
        haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                .frontend("edge", "site")
                .backend(
                        "site",
                        "balance roundrobin",
                        "server one 127.0.0.11:" + one.port(),
                        "server two 127.0.0.12:" + two.port())
                .start();
        String others = IntStream.range(0, SERVICES)
                .mapToObj(i -> "  service-%d: {port: %d, backends: [{host: 127.0.0.12, port: %d}]}%n"
                        .formatted(i, 20_000 + i, two.port()))
                .collect(Collectors.joining());
        sidecar = new Sidecar(directory)
                .watcher("""
                        node: elsewhere
                        haproxy: {socket: %1$s}
                        peers: {list: [{node: other, url: "http://127.0.0.1:%2$d"}]}
                        notify: [{webhook: {url: "http://127.0.0.1:%2$d/hook"}}]
                        otlp: {endpoint: "http://127.0.0.1:%2$d", interval: 1s}
                        traefik: {api: "http://127.0.0.1:%2$d", metrics: "http://127.0.0.1:%2$d/metrics"}
                        """.formatted(haproxy.socket(), silent.getLocalPort()))
                .services("""
                        version: 1
                        tcp:
                          site:
                            port: 8080
                            backends: [{host: 127.0.0.11, port: %1$d}, {host: 127.0.0.12, port: %2$d}]
                          redis:
                            port: 6379
                            sentinel: {master: m, sentinels: ["127.0.0.1:%3$d"]}
                            backends: [{host: 127.0.0.12, port: %2$d}]
                        """.formatted(one.port(), two.port(), silent.getLocalPort()) + others)
                .start();
        awaitAnswerers("one", "two");
    }

    @AfterEach
    void stopAll() throws IOException {
        for (Socket reader : readers) {
            reader.close();
        }
        sidecar.close();
        silent.close();
        haproxy.close();
        one.close();
        two.close();
    }

    private void awaitAnswerers(String... names) {
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> new Client(haproxy.port("edge")).answerers(6).equals(Set.of(names)));
    }

    private void ask(String text) throws IOException {
        Socket reader = new Socket();
        reader.setReceiveBufferSize(2_048);
        reader.connect(new InetSocketAddress("127.0.0.1", sidecar.port()));
        readers.add(reader);
        OutputStream out = reader.getOutputStream();
        out.write(text.getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    @Test
    void nobodyWhoStopsReadingOrSendingOrNeverAnswersHoldsUpAFailover() throws Exception {
        for (int i = 0; i < READERS; i++) {
            String packed = i / ROUTES.size() % 2 == 0 ? "" : "Accept-Encoding: gzip\r\n";
            ask((ROUTES.get(i % ROUTES.size()) + " HTTP/1.1\r\nHost: localhost\r\n" + packed + "\r\n")
                    .repeat(QUESTIONS));
        }
        for (int i = 0; i < 12; i++) {
            ask("GET /api/v1/events HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n\r\n");
            ask("PUT /api/v1/drains/n HTTP/1.1\r\nHost: localhost\r\nContent-Length: 60000\r\n\r\n"
                    + " ".repeat(30_000));
        }

        one.kill();

        await().atMost(SOON).until(() -> !haproxy.server("site", "one").serving());
        assertThat(sidecar.get("/health/live").status()).isEqualTo(200);
        assertThat(sidecar.get("/api/v1/registry").status()).isEqualTo(200);
    }
}
