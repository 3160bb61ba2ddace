package org.bolabaden.outrider.features.fleet.peers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.names.HostResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerClientTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Vertx vertx = Vertx.vertx();
    private final PeerClient client =
            new PeerClient(vertx, HostResolver.forClients(vertx), NodeSettings.Peers.DEFAULT, TIMEOUT, result -> {});
    private ServerSocket peer;

    @BeforeEach
    void aPeerListens() throws IOException {
        peer = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        peer.setSoTimeout((int) TIMEOUT.toMillis());
    }

    @AfterEach
    void end() throws IOException {
        peer.close();
        client.close();
        vertx.close();
    }

    private Future<PeerClient.Response> ask(Duration within) {
        Promise<PeerClient.Response> response = Promise.promise();
        vertx.runOnContext(now -> client.get("http://127.0.0.1:" + peer.getLocalPort(), Map.of(), within)
                .onComplete(response));
        return response.future();
    }

    private static <T> T resultOf(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static String faultOf(Future<?> future) {
        return PeerClient.why(catchThrowable(() -> resultOf(future)).getCause());
    }

    private static void answer(Socket connection, String text) throws IOException {
        assertThat(connection.getInputStream().read()).as("a request").isPositive();
        connection.getOutputStream().write(text.getBytes(US_ASCII));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf"})
    void aPeerThatLostItsPowerDuringARequestIsAskedOnANewConnection(String lastWords) throws Exception {
        Future<PeerClient.Response> first = ask(Duration.ofSeconds(2));
        try (Socket neverClosed = peer.accept()) {
            answer(neverClosed, lastWords);
            assertThat(faultOf(first)).isEqualTo("no answer in time");

            Future<PeerClient.Response> second = ask(TIMEOUT);
            try (Socket afterBoot = peer.accept()) {
                answer(afterBoot, "HTTP/1.1 204 No Content\r\n\r\n");

                assertThat(resultOf(second).status()).isEqualTo(204);
            }
        }
    }

    @Test
    void aRefusalIsToldInPlainWords() throws IOException {
        peer.close();

        assertThat(faultOf(ask(TIMEOUT))).isEqualTo("Connection refused");
    }
}
