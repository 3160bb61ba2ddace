package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.Sidecar.TIMEOUT;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An impostor listens in place of a peer's stopped sidecar, or sends requests from a running peer's address. */
@GuardsOrWrites
class FalsePeerIT {
    private static final String TOKEN = "correct-horse-battery";
    /** What a sidecar answers that has drained node n1. */
    private static final String DRAINING = """
            {"node": "n2", "version": "1", "registry": {"version": "x", "since": "2026-11-29T12:00:00Z"},
             "backends": {"total": 0, "not_up": []},
             "drains": [{"target": "n1", "kind": "node", "since": "2026-11-29T12:00:00Z", "forced": true}]}
            """;

    @TempDir
    Path directory;

    private final Queue<String> heard = new ConcurrentLinkedQueue<>();
    private PlainHttpServer stranger;
    private Sidecar one;
    private Sidecar two;

    private interface Answer {
        void to(HttpExchange request) throws IOException;
    }

    private volatile Answer response = request -> {};

    @BeforeEach
    void twoNodes() throws IOException {
        Files.writeString(directory.resolve("token"), TOKEN);
        one = new Sidecar(Files.createDirectories(directory.resolve("one")));
        two = new Sidecar(Files.createDirectories(directory.resolve("two")));
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
        if (stranger != null) {
            stranger.close();
        }
    }

    private void start(Sidecar sidecar, String node, String peer, int port, String more) {
        sidecar.watcher("""
                        node: %s
                        peers: {interval: 500ms, %slist: [{node: %s, url: "http://127.0.0.1:%d"}]}
                        """.formatted(node, more, peer, port)).services("""
                        version: 1
                        nodes: {n1: {}, n2: {}}
                        tcp: {db: {port: 7000, backends: [{host: n1, port: 7001}, {host: n2, port: 7001}]}}
                        """).start();
    }

    private String withToken() {
        return "token_file: " + directory.resolve("token") + ", ";
    }

    /** Listens in the place of n2. */
    private int listen() throws IOException {
        stranger = new PlainHttpServer(request -> {
            heard.add(request.getRequestHeaders().entrySet().toString());
            response.to(request);
            request.close();
        });
        return stranger.port();
    }

    private static void send(HttpExchange request, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        request.getResponseHeaders().set("ETag", "\"1\"");
        request.sendResponseHeaders(status, bytes.length);
        request.getResponseBody().write(bytes);
    }

    private JsonNode peer() {
        return one.get("/api/v1/peers").json().path(0);
    }

    private static boolean isUp(Sidecar sidecar) {
        return sidecar.get("/api/v1/peers").json().path(0).path("up").asBoolean();
    }

    private void awaitReason(String words) {
        await().atMost(TIMEOUT).until(() -> peer().path("reason").asText().contains(words));
    }

    private boolean isDrained() {
        return !one.get("/api/v1/drains").json().isEmpty();
    }

    @Test
    void whoeverAnswersInThePlaceOfAPeerGetsNoTokenAndDrainsNothing() throws IOException {
        response = request -> send(request, 401, "{}");
        start(one, "n1", "n2", listen(), withToken());
        awaitReason("peers.token_file");

        response = request -> send(request, 200, DRAINING);
        awaitReason("prove");

        response = request -> {
            request.getResponseHeaders().add("WWW-Authenticate", "Outrider nonce=\"mine\"");
            request.getResponseHeaders().add("Authentication-Info", "nonce=\"mine\", proof=\"mine\"");
            send(request, heard.size() % 2 == 0 ? 401 : 200, DRAINING);
        };
        await().atMost(TIMEOUT).until(() -> heard.stream().anyMatch(request -> request.contains("nonce=\"mine\"")));
        int before = heard.size();
        await().atMost(TIMEOUT).until(() -> heard.size() > before + 4);

        assertThat(peer().path("up").asBoolean()).isFalse();
        assertThat(isDrained()).isFalse();
        assertThat(heard).noneMatch(request -> request.contains(TOKEN));
    }

    @Test
    void withoutATokenWhoeverAnswersIsBelieved() throws IOException {
        response = request -> send(request, 200, DRAINING);
        start(one, "n1", "n2", listen(), "");

        await().atMost(TIMEOUT).until(this::isDrained);
    }

    @Test
    void wrongTokensFromAPeersAddressDoNotCutItOff() throws IOException {
        start(one, "n1", "n2", two.port(), withToken());
        start(two, "n2", "n1", one.port(), withToken());
        await().atMost(TIMEOUT).until(() -> isUp(one) && isUp(two));
        int before = one.events().size();
        for (int i = 0; i < 100; i++) {
            assertThat(ask(
                            i % 2 == 0
                                    ? "Bearer wrong"
                                    : "Outrider node=\"n1\", nonce=\"n\", random=\"r\", proof=\"p\""))
                    .isIn(401, 429);
        }

        int drained = put(two, "/api/v1/drains/n2", "{\"force\": true}");

        assertThat(drained).isEqualTo(200);
        await().atMost(TIMEOUT).until(this::isDrained);
        int other = put(one, "/api/v1/drains/n1", "{\"force\": true}");
        assertThat(other).isEqualTo(200);
        await().atMost(TIMEOUT).until(() -> two.get("/api/v1/drains").json().size() == 2);
        assertThat(one.events().subList(before, one.events().size()))
                .noneMatch(event -> event.path("event").asText().equals("peer_down"));
    }

    private int ask(String authorization) throws IOException {
        HttpURLConnection connection = open(one, "/api/v1/local");
        connection.setRequestProperty("Authorization", authorization);
        connection.setRequestProperty("User-Agent", "outrider");
        return DescribedResponses.checked(connection).status();
    }

    private static int put(Sidecar sidecar, String path, String body) throws IOException {
        HttpURLConnection connection = open(sidecar, path);
        connection.setRequestMethod("PUT");
        connection.setDoOutput(true);
        connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        return DescribedResponses.checked(connection).status();
    }

    private static HttpURLConnection open(Sidecar sidecar, String path) throws IOException {
        return (HttpURLConnection)
                URI.create("http://127.0.0.1:" + sidecar.port() + path).toURL().openConnection();
    }
}
