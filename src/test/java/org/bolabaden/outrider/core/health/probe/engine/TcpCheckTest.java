package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.bolabaden.outrider.core.health.probe.TestingRedis;
import org.bolabaden.outrider.core.health.probe.protocols.TcpProber;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks over TCP that send and expect something, and checks of another place than the traffic's. */
@Tag("slow")
class TcpCheckTest {
    private static final Duration LONG = Duration.ofSeconds(20);

    @AutoClose
    private static EngineFixture engine;

    @BeforeAll
    static void start() {
        engine = EngineFixture.start();
    }

    /** Starts a server that greets each client with these words, and then closes or waits. */
    static ServerSocket greeting(String words, boolean closes) throws IOException {
        return greeting(words, closes, new AtomicInteger());
    }

    private static ServerSocket greeting(String words, boolean closes, AtomicInteger accepted) throws IOException {
        ServerSocket server = new ServerSocket(0, 16, InetAddress.getByName("127.0.0.1"));
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                try (Socket peer = server.accept()) {
                    accepted.incrementAndGet();
                    peer.getOutputStream().write(words.getBytes(StandardCharsets.ISO_8859_1));
                    if (!closes) {
                        peer.getInputStream().transferTo(OutputStream.nullOutputStream());
                    }
                } catch (IOException gone) {
                    // The check ends with a reset, the test with the server's end.
                }
            }
        });
        return server;
    }

    private static Backends at(ServerSocket server) {
        return Backends.at(server.getLocalPort()).timeout(LONG);
    }

    @Test
    void aRedisAnswersAPing(@TempDir Path directory) throws Exception {
        try (TestingRedis redis = new TestingRedis(directory)) {
            Backends ping = Backends.at(redis.port()).timeout(LONG).send("PING\\r\\n");
            assertThat(engine.outcome(ping)).isEqualTo("passed");
            assertThat(engine.outcome(ping.expect("+PONG\\x0d\\n"))).isEqualTo("passed");
            assertThat(engine.outcome(ping.timeout(Duration.ofMillis(200)).expect("+PANG")))
                    .isEqualTo("response_timeout");
        }
    }

    @Test
    void aServerThatSpeaksFirstIsHeard() throws Exception {
        try (ServerSocket server = greeting("220 mail.example ESMTP\r\n", false)) {
            assertThat(engine.outcome(at(server).expect("ESMTP"))).isEqualTo("passed");
        }
    }

    @Test
    void aPeerThatSaysSomethingElseIsUnexpected() throws Exception {
        try (ServerSocket server = greeting("421 go away\r\n", true)) {
            assertThat(engine.outcome(at(server).expect("220 "))).isEqualTo("unexpected");
        }
    }

    @Test
    void aPeerThatNeverStopsIsUnexpectedAfter64Kib() throws Exception {
        try (ServerSocket server = greeting("x".repeat(TcpProber.MAX_BYTES) + "ok", false)) {
            assertThat(engine.outcome(at(server).expect("ok"))).isEqualTo("unexpected");
        }
    }

    @Test
    void aGreetingCanBeToldByAnExpression() throws Exception {
        try (ServerSocket server = greeting("220 mail.example ESMTP\r\n", false)) {
            assertThat(engine.outcome(at(server).expect("~^220 \\S+ ESMTP"))).isEqualTo("passed");
            assertThat(engine.outcome(at(server)
                            .timeout(Duration.ofMillis(200))
                            .service("other")
                            .expect("~^250 ")))
                    .isEqualTo("response_timeout");
        }
        try (ServerSocket server = greeting("421 go away\r\n", true)) {
            assertThat(engine.outcome(at(server).expect("~^220 "))).isEqualTo("unexpected");
        }
        try (ServerSocket server = greeting("x".repeat(16 * 1024) + "ok", false)) {
            assertThat(engine.outcome(at(server).expect("~ok$"))).isEqualTo("unexpected");
        }
    }

    @Test
    void aPeerThatClosesWithoutAWordIsAReset() throws Exception {
        try (ServerSocket server = greeting("", true)) {
            assertThat(engine.outcome(at(server).expect("220 "))).isEqualTo("reset");
        }
    }

    @Test
    void aPortThatHangsUpAtOnceIsNoLifeAndOneThatWaitsOrSpeaksIs() throws Exception {
        // Docker's port forwarder hangs up at once when the container does not listen.
        try (ServerSocket forwarder = greeting("", true);
                ServerSocket waiting = greeting("", false);
                ServerSocket speaking = greeting("220 mail.example ESMTP\r\n", false)) {
            assertThat(engine.outcome(at(forwarder).tcp())).isEqualTo("reset");
            assertThat(engine.outcome(at(speaking).tcp())).isEqualTo("passed");
            ProbeResult result = engine.check(at(waiting).tcp());
            assertThat(result.passed()).isTrue();
            assertThat(result.timings().total()).isEqualTo(result.timings().connect());
        }
    }

    @Test
    void aForwarderThatLosesItsServerIsNoticed() throws Exception {
        AtomicBoolean there = new AtomicBoolean(true);
        try (ServerSocket server = new ServerSocket(0, 16, InetAddress.getByName("127.0.0.1"))) {
            Thread.startVirtualThread(() -> forward(server, there));
            Backend backend = at(server).tcp().every(Duration.ofMillis(50)).build();
            engine.replace(backend);
            await().until(() -> engine.results.of(backend).size() > 3);
            assertThat(engine.results.of(backend)).allMatch(ProbeResult::passed);
            there.set(false);
            await().until(() -> !engine.results.of(backend).getLast().passed());
            engine.replace();
        }
    }

    @Test
    void aServerThatSpeaksFirstIsLeftInPeaceOnceItWasHeard() throws Exception {
        AtomicInteger accepted = new AtomicInteger();
        try (ServerSocket server = greeting("5.7.44-log", false, accepted)) {
            Backend backend = at(server).tcp().every(Duration.ofMillis(50)).build();
            engine.replace(backend);
            await().until(() -> engine.results.of(backend).size() > 12);
            assertThat(engine.results.of(backend)).allMatch(ProbeResult::passed);
            assertThat(accepted).hasValue(1);
            engine.replace();
        }
    }

    private static void forward(ServerSocket server, AtomicBoolean there) {
        while (!server.isClosed()) {
            try (Socket peer = server.accept()) {
                if (there.get()) {
                    peer.getInputStream().transferTo(OutputStream.nullOutputStream());
                }
            } catch (IOException gone) {
                // The check or the test has ended.
            }
        }
    }

    @Test
    void anotherHostAndPortThanTheTrafficsIsAsked() throws Exception {
        try (ServerSocket server = greeting("ready", false)) {
            Backends elsewhere = Backends.at("192.0.2.1", 9).timeout(LONG).checkAt("127.0.0.1", server.getLocalPort());
            assertThat(engine.outcome(elsewhere.tcp())).isEqualTo("passed");
            assertThat(engine.outcome(elsewhere.expect("ready"))).isEqualTo("passed");
            // The result's address is used to route sessions, so it must not name a host that is only checked.
            assertThat(engine.check(elsewhere).address()).isEmpty();
        }
    }

    @Test
    void theHostHeaderNamesThePlaceThatIsAsked() throws Exception {
        try (TestingHttpServer server = TestingHttpServer.answering(TestingHttpServer.status(200, ""))) {
            Backends elsewhere = Backends.at("192.0.2.1", 9).timeout(LONG).checkAt("127.0.0.1", server.port());
            assertThat(engine.outcome(elsewhere)).isEqualTo("passed");
            assertThat(server.requests().getFirst()).contains("\r\nHost: 127.0.0.1:" + server.port() + "\r\n");
        }
    }
}
