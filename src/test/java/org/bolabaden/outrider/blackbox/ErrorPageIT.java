package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application passes its check, and shows its password to the requests that come through HAProxy. */
class ErrorPageIT {
    private static final String PASSWORD = "walnut";

    private final List<String> messages = new CopyOnWriteArrayList<>();
    private volatile boolean broken;
    private PlainHttpServer server;

    @BeforeEach
    void startTheApplicationAndThePhone() throws IOException {
        server = new PlainHttpServer(this::answer);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("POST")) {
                messages.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            }
            boolean fails = broken && exchange.getRequestHeaders().containsKey("X-Forwarded-For");
            byte[] page = (fails ? "<p>ann cannot log in with " + PASSWORD : "{}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(fails ? 503 : 200, page.length);
            exchange.getResponseBody().write(page);
        }
    }

    @Test
    void onlyTheStatusIsToldAndExplainPrintsTheCommandThatShowsThePage(@TempDir Path directory) {
        String address = "127.0.0.1:" + server.port();
        try (HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V3_2)
                        .backend("shop", "mode http", "option forwardfor", "server one " + address)
                        .httpFrontend("web", "shop")
                        .start();
                Sidecar sidecar = new Sidecar(directory)) {
            sidecar.services("http: {shop: {check: {path: /}, backends: ['%s']}}".formatted(address))
                    .watcher("""
                            haproxy: {socket: '%s', config: '%s'}
                            notify: [{name: phone, ntfy: {url: 'http://%s/alarms'}, alert_after: 0s}]
                            """.formatted(haproxy.socket(), haproxy.file(), address))
                    .start();
            sidecar.awaitCondition("well");
            assertThat(explain(sidecar)).doesNotContain("curl");

            broken = true;
            shell("curl -s --noproxy '*' 'http://127.0.0.1:" + haproxy.port("web") + "/?[1-20]'");

            await().atMost(Sidecar.TIMEOUT.multipliedBy(2))
                    .untilAsserted(() -> assertThat(messages).anyMatch(text -> text.contains("503")));
            // The history samples at a pace of its own, so the alert can come first.
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> sidecar.get("/api/v1/incidents").body().contains("shop"));
            assertThat(messages.toString() + sidecar.events()).doesNotContain(PASSWORD);
            assertThat(List.of("/", "/api/v1/overview", "/api/v1/status", "/api/v1/incidents"))
                    .allSatisfy(route -> assertThat(sidecar.get(route, "*/*").body())
                            .contains("shop")
                            .doesNotContain(PASSWORD));
            String explained = explain(sidecar);
            assertThat(explained).contains("  curl ").doesNotContain(PASSWORD);
            assertThat(shell(explained.substring(explained.indexOf("  curl ")))).contains("503", PASSWORD);
        }
    }

    private static String explain(Sidecar sidecar) {
        return Artefact.runIn(sidecar.directory(), "explain", "shop").out();
    }

    private static String shell(String command) {
        return Artefact.ended(List.of("sh", "-c", command)).out();
    }
}
