package org.bolabaden.outrider.core.health.probe.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TcpConnectionIdleTimesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                      | sent  | received | acknowledged | HTTP/1 | running
            a spare connection                          |       |          | 900          | true   | false
            a first request waits                       | 900   |          | 900          | true   | true
            a later request waits                       | 900   | 904      | 860          | true   | true
            a quick answer has ended                    | 900   | 896      | 896          | true   | false
            an answer came in the request's tick        | 900   | 900      | 900          | true   | false
            a request went in the last answer's tick    | 900   | 900      | 860          | true   | true
            an idle connection has had a keep-alive     | 31000 | 31000    | 1000         | true   | false
            a download goes on                          | 9000  | 1000     | 1000         | true   | true
            a download has ended                        | 60000 | 5000     | 5000         | true   | false
            HTTP/2 has confirmed an answer              | 900   | 904      | 860          | false  | false
            a request of HTTP/2 waits                   | 900   | 2000     | 860          | false  | true
            """)
    void aRequestRunsWhileItWaitsForItsAnswerOrThatArrives(
            String name,
            @Nullable Long sent,
            @Nullable Long received,
            long acknowledged,
            boolean http1,
            boolean running) {
        TcpConnectionIdleTimes activity = new TcpConnectionIdleTimes(
                new InetSocketAddress(0),
                Optional.ofNullable(sent).map(Duration::ofMillis),
                Optional.ofNullable(received).map(Duration::ofMillis),
                Duration.ofMillis(acknowledged),
                false);

        assertThat(activity.hasRunningRequest(http1)).as(name).isEqualTo(running);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void theKernelTellsARunningRequestFromAnIdleConnection() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket server = listener.accept()) {
            InetSocketAddress address = new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
            assertThat(TcpInfoReader.to(Set.of(address), Set.of())).hasSize(1);
            assertThat(TcpInfoReader.ofOthersTo(Set.of(address)))
                    .as("without this process's own")
                    .isEmpty();
            assertThat(isRunning(address)).isFalse();

            send(client, server);
            assertThat(isRunning(address)).isTrue();

            // The last request follows the response before it at once, as in a busy proxy.
            for (int request = 0; request < 20; request++) {
                send(server, client);
                send(client, server);
            }
            await().until(() -> isRunning(address));

            send(server, client);
            await().until(() -> !isRunning(address));

            server.getOutputStream().write(1);
            await().until(() ->
                    TcpInfoReader.to(Set.of(address), Set.of()).getFirst().unread());
            assertThat(isRunning(address)).isTrue();
        }
    }

    private static void send(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(1);
        assertThat(to.getInputStream().read()).isOne();
    }

    private static boolean isRunning(InetSocketAddress server) throws IOException {
        return TcpInfoReader.to(Set.of(server), Set.of()).getFirst().hasRunningRequest(true);
    }
}
