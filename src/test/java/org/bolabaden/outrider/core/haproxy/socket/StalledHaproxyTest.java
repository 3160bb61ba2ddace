package org.bolabaden.outrider.core.haproxy.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket.SocketExchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * HAProxy 3.2.26 crashes after two hang-ups in the middle of {@code show servers state}. Outrider causes none, dead or
 * alive.
 */
@Tag("slow")
class StalledHaproxyTest {
    private static final String WHOLE_TABLE = "show servers state";
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration PATIENT = Duration.ofSeconds(30);
    private static final int ROUNDS = 5;

    private static HaproxyProcess start(int backends, int servers) {
        return HaproxyProcess.of(HaproxyVersion.V3_2).pools(backends, servers).start();
    }

    @Test
    void aLateTableIsReadToItsEnd() throws Exception {
        try (HaproxyProcess haproxy = start(1, 600)) {
            assertSurvivesStalls(
                    haproxy,
                    () -> assertThatThrownBy(() -> new RuntimeSocket(haproxy.socket(), SHORT).tables(WHOLE_TABLE))
                            .isInstanceOf(SocketTimeoutException.class));
        }
    }

    @Test
    void soIsTheTableOfAnInterruptedCaller() throws Exception {
        try (HaproxyProcess haproxy = start(1, 600)) {
            assertSurvivesStalls(haproxy, () -> {
                Thread.currentThread().interrupt();
                assertThatThrownBy(() -> haproxy.runtime().tables(WHOLE_TABLE))
                        .isInstanceOf(InterruptedIOException.class);
                assertThat(Thread.interrupted()).isTrue();
            });
        }
    }

    @Test
    void soIsTheTableOfAConnectionThatWasToStayOpen() throws Exception {
        try (HaproxyProcess haproxy = start(1, 600)) {
            for (int round = 0; round < 2; round++) {
                haproxy.stall();
                try (PersistentConnection connection = new PersistentConnection()) {
                    assertThatThrownBy(() -> connection.begin(Path.of(haproxy.socket()), WHOLE_TABLE))
                            .isInstanceOf(IOException.class);
                }
                haproxy.resume();
                assertLives(haproxy);
            }
        }
    }

    @Test
    void aStalledHaproxyGetsTwoConnectionsHoweverOftenItIsAsked() throws Exception {
        try (HaproxyProcess haproxy = start(1, 1)) {
            long before = requests(haproxy);
            haproxy.stall();
            for (int caller = 0; caller < 10; caller++) {
                RuntimeSocket socket = new RuntimeSocket(haproxy.socket(), SHORT);
                assertThatThrownBy(() -> ActualState.read(socket)).isInstanceOf(SocketTimeoutException.class);
                assertThatThrownBy(() -> socket.ask("show info")).isInstanceOf(SocketTimeoutException.class);
            }
            haproxy.resume();

            // One more connection asks for the count, and its caller may have knocked anew on a slow machine.
            assertThat(requests(haproxy) - before).isBetween(3L, 4L);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "200, 5", "20, 30", "4, 150", "1, 600"})
    void aKillDuringAStallIsSafeAtEachLineOfAReading(int backends, int servers) throws Exception {
        try (HaproxyProcess haproxy = start(backends, servers)) {
            for (String line : linesOfTwoReadings(haproxy)) {
                assertSurvivesStalls(haproxy, () -> send(haproxy, line).close());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"400, 10", "100, 40", "10, 120"})
    void aKillInTheMiddleOfAnAnswerIsSafeForBackendsOfUsualSize(int backends, int servers) throws Exception {
        try (HaproxyProcess haproxy = start(backends, servers)) {
            List<String> lines = linesOfTwoReadings(haproxy);
            for (String line : List.of(lines.get(1), lines.getLast())) {
                for (int round = 0; round < ROUNDS; round++) {
                    try (SocketChannel dying = send(haproxy, line)) {
                        dying.read(ByteBuffer.allocate(4_000));
                    }
                    assertLives(haproxy);
                }
            }
        }
    }

    private interface Asking {
        void ask() throws IOException;
    }

    private static void assertSurvivesStalls(HaproxyProcess haproxy, Asking meanwhile) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            haproxy.stall();
            meanwhile.ask();
            haproxy.resume();
            assertLives(haproxy);
        }
    }

    private static void assertLives(HaproxyProcess haproxy) throws IOException {
        assertThat(new RuntimeSocket(haproxy.socket(), PATIENT)
                        .tables(WHOLE_TABLE)
                        .getFirst())
                .startsWith("1");
    }

    /** The first reading estimates the sizes, and the second knows them. */
    private static List<String> linesOfTwoReadings(HaproxyProcess haproxy) throws IOException {
        SocketExchange real = SocketExchange.with(SocketKind.RUNTIME, haproxy.socket(), PATIENT);
        List<String> lines = new ArrayList<>();
        RuntimeSocket recording = new RuntimeSocket(haproxy.socket(), line -> {
            lines.add(line);
            return real.request(line);
        });
        ActualState.read(recording);
        ActualState.read(recording);
        return lines.stream().distinct().toList();
    }

    private static SocketChannel send(HaproxyProcess haproxy, String line) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(haproxy.socket()));
        channel.write(StandardCharsets.US_ASCII.encode(line + "\n"));
        return channel;
    }

    private static long requests(HaproxyProcess haproxy) throws IOException {
        return new RuntimeSocket(haproxy.socket(), PATIENT)
                .tables("show info").getFirst().stream()
                        .filter(line -> line.startsWith("CumReq: "))
                        .mapToLong(line -> Long.parseLong(line.substring("CumReq: ".length())))
                        .sum();
    }
}
