package org.bolabaden.outrider.support.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.hc.core5.http.HttpHost;
import org.bolabaden.outrider.support.time.Deadline;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A name is reached by any of its addresses. */
class AnyAddressTest {
    private static final String LIVE = "127.0.0.1";
    private static final String SILENT = "127.0.0.2";
    private static final String REFUSING = "127.0.0.3";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient();
    private final List<String> hostsAsked = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private SilentAddress silent;
    private int port;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(LIVE, 0), 0);
        server.createContext("/", exchange -> {
            hostsAsked.add(exchange.getRequestHeaders().getFirst("Host"));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        port = server.getAddress().getPort();
        silent = new SilentAddress(SILENT, port);
    }

    @AfterEach
    void stop() throws IOException {
        server.stop(0);
        silent.close();
        result(vertx.close());
    }

    private static List<InetAddress> addresses(String... all) {
        return Stream.of(all).map(AnyAddressTest::lookedUp).toList();
    }

    /** Returns the address as a lookup does: with its name. */
    private static InetAddress lookedUp(String address) {
        try {
            return InetAddress.getByAddress(
                    "node1", InetAddress.ofLiteral(address).getAddress());
        } catch (UnknownHostException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private HostResolver resolving(String... all) {
        return new HostResolver(vertx.createSharedWorkerExecutor("test", 1), host -> addresses(all), System::nanoTime);
    }

    private static <T> T result(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private int status(HostResolver resolver, RequestOptions request) {
        return result(resolver.request(client, request).compose(HttpClientRequest::send))
                .statusCode();
    }

    private Socket blocking(Duration within, String... all) throws IOException {
        return BlockingHappyEyeballs.connect(new HttpHost("node1", port), addresses(all), Deadline.after(within));
    }

    private RequestOptions toNode1() {
        return new RequestOptions().setAbsoluteURI("http://node1:" + port + "/");
    }

    @Test
    void aRequestPassesDeadAddressesAndIsSentOnceUnderItsOwnName() {
        assertThat(status(resolving(SILENT, REFUSING, "::1", LIVE), toNode1())).isEqualTo(204);
        assertThat(hostsAsked).containsExactly("node1:" + port);
    }

    @Test
    void aRequestToAServerOfItsOwnGoesToAnAddressOfThatOne() {
        RequestOptions request = new RequestOptions()
                .setAbsoluteURI("http://site.example.org/")
                .setServer(SocketAddress.inetSocketAddress(port, "node1"));

        assertThat(status(resolving(LIVE), request)).isEqualTo(204);
        assertThat(hostsAsked).containsExactly("site.example.org");
    }

    @Test
    void aRequestToAnAddressNeedsNoLookup() {
        RequestOptions request = new RequestOptions().setAbsoluteURI("http://" + LIVE + ":" + port + "/");

        assertThat(status(resolving(REFUSING), request)).isEqualTo(204);
    }

    @Test
    void aRequestFailsOnceEveryAddressHasRefused() {
        assertThatThrownBy(() -> status(resolving(REFUSING, "127.0.0.4"), toNode1()))
                .hasCauseInstanceOf(ConnectException.class);
    }

    @Test
    void aClientThatTakesOneAddressGetsOneThatAnswers() {
        assertThat(result(resolving(SILENT, REFUSING, LIVE).answering(vertx, new Endpoint("mail", port), TIMEOUT)))
                .isEqualTo(InetAddress.ofLiteral(LIVE));
    }

    @Test
    void aBlockingSocketPassesDeadAddresses() throws IOException {
        try (Socket socket = blocking(TIMEOUT, SILENT, REFUSING, "::1", LIVE)) {
            assertThat(socket.getInetAddress()).isEqualTo(InetAddress.ofLiteral(LIVE));
        }
    }

    @Test
    void aBlockingSocketTellsRefusalFromSilence() {
        assertThatThrownBy(() -> blocking(TIMEOUT, REFUSING, "127.0.0.4"))
                .isInstanceOf(ConnectException.class)
                .hasMessage("Connection refused");
        assertThatThrownBy(() -> blocking(Duration.ofMillis(200), REFUSING, SILENT))
                .isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void theLastGoodAddressComesFirstAndThenTheFamiliesTakeTurns() {
        List<InetAddress> all = addresses("192.0.2.1", "192.0.2.2", "192.0.2.3", "2001:db8::1");

        assertThat(HappyEyeballsConnector.order(all, Optional.empty()))
                .isEqualTo(addresses("192.0.2.1", "2001:db8::1", "192.0.2.2", "192.0.2.3"));
        assertThat(HappyEyeballsConnector.order(all, Optional.of(all.get(2))))
                .isEqualTo(addresses("192.0.2.3", "2001:db8::1", "192.0.2.1", "192.0.2.2"));
    }
}
