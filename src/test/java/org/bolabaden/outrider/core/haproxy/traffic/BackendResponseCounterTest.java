package org.bolabaden.outrider.core.haproxy.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a real HAProxy's counters say of one server's requests. */
@Tag("slow")
class BackendResponseCounterTest {
    private static final BackendId SERVER = TestBackends.peer("web", "one", 80).id();
    private static final Map<String, BackendId> BOUND = Map.of("web/one", SERVER);

    private final BackendResponseCounter responses = new BackendResponseCounter((_, _) -> {});
    private Map<String, ServerCounters> last = Map.of();
    private HaproxyProcess haproxy;

    @AfterEach
    void stop() {
        if (haproxy != null) {
            haproxy.close();
        }
    }

    @EachHaproxy
    void aRetriedRequestIsNoHang(HaproxyVersion version) throws IOException {
        startWithOwnServer(
                version, "http-request return status 404", "retry-on 404", "retries 2", "option redispatch 1");

        sendRequests(5);

        assertCounts(5, 0, 0, 0);
    }

    @EachHaproxy
    void earlyHintsDoNotHideFailures(HaproxyVersion version) throws IOException {
        startWithOwnServer(version, "http-request early-hint Link </a.css>\nhttp-request return status 500");

        sendRequests(5);

        assertCounts(0, 5, 0, 0);
        assertThat(read().times().responses()).isEqualTo(5);
    }

    /** HAProxy 2.6 keeps such a session open, so there the request goes on waiting. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V2_6")
    void aRequestWaitsUntilItsClientLeaves(HaproxyVersion version) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            start(HaproxyProcess.of(version), silent.getLocalPort(), "option abortonclose");
            try (Socket client = request("Connection: close")) {
                assertCounts(0, 0, 0, 1);
                client.setSoLinger(true, 0);
            }

            assertCounts(0, 0, 1, 0);
        }
    }

    @EachHaproxy
    void anUpgradedConnectionIsAnswered(HaproxyVersion version) throws IOException {
        String upgrade = "Connection: upgrade\r\nUpgrade: chat";
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            start(HaproxyProcess.of(version), server.getLocalPort());
            try (var _ = request(upgrade);
                    Socket accepted = server.accept()) {
                assertThat(accepted.getInputStream().read()).isPositive();
                accepted.getOutputStream().write(("HTTP/1.1 101 OK\r\n" + upgrade + "\r\n\r\n").getBytes(US_ASCII));

                assertCounts(1, 0, 0, 0);
            }
        }
    }

    @Test
    void latenciesAreLeftOutWhileThreadGroupsInflateThem() throws IOException {
        startWithOwnServer(HaproxyVersion.V3_4, "http-request return status 200");
        Files.writeString(
                haproxy.file(), Files.readString(haproxy.file()).replace("nbthread 1", "nbthread 2\nthread-groups 2"));
        haproxy.kill();
        haproxy.restart();

        sendRequests(500);
        assertThat(read().times().responses()).isEqualTo(500);
        sendRequests(800);
        assertThat(read().times().responses()).isEqualTo(500);
        sendRequests(10);
        assertThat(read().times().responses()).isEqualTo(510);
    }

    private void startWithOwnServer(HaproxyVersion version, String rules, String... options) throws IOException {
        int port = FreePorts.next();
        start(
                HaproxyProcess.of(version)
                        .section("frontend application", List.of("mode http", "bind 127.0.0.1:" + port, rules)),
                port,
                options);
    }

    private void start(HaproxyProcess.Builder builder, int port, String... options) throws IOException {
        haproxy = builder.httpFrontend("in", "web")
                .section(
                        "backend web", List.of("mode http", String.join("\n", options), "server one 127.0.0.1:" + port))
                .start();
        read();
    }

    private Socket request(String headers) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), haproxy.port("in"));
        client.getOutputStream().write(("GET / HTTP/1.1\r\nHost: web\r\n" + headers + "\r\n\r\n").getBytes(US_ASCII));
        return client;
    }

    private void sendRequests(int times) throws IOException {
        for (int done = 0; done < times; done++) {
            try (Socket client = request("Connection: close")) {
                assertThat(client.getInputStream().readAllBytes()).isNotEmpty();
            }
        }
    }

    private void assertCounts(int answered, int failed, int abandoned, int waiting) {
        await().untilAsserted(() -> {
            ResponseCounts counts = read();
            assertThat(counts).isEqualTo(new ResponseCounts(answered, failed, abandoned, waiting, counts.times()));
        });
    }

    private ResponseCounts read() throws IOException {
        ServerCountersReader reader =
                new ServerCountersReader(new RuntimeSocket(haproxy.socket(), Duration.ofSeconds(30)));
        Map<String, ServerCounters> now = reader.read(BOUND.keySet());
        responses.read(last, now, BOUND, reader.threadGroups(), Instant.now());
        last = now;
        return responses.counts().orElseThrow().getOrDefault(SERVER, ResponseCounts.NONE);
    }
}
