package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check that our file configures in Traefik removes no backend that passes Outrider's own check. */
@Tag("slow")
class TraefiksOwnCheckTest {
    private static final String HINTED = "HTTP/1.1 103 Early Hints\r\nLink: </a.css>; rel=preload\r\n\r\n"
            + "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok";

    private final AtomicInteger asked = new AtomicInteger();

    private void serve(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                BufferedReader request =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
                String line = request.readLine();
                while (line != null && !line.isEmpty()) {
                    line = request.readLine();
                }
                client.getOutputStream().write(HINTED.getBytes(StandardCharsets.US_ASCII));
                asked.incrementAndGet();
            } catch (IOException gone) {
                // The next one is served.
            }
        }
    }

    @Test
    void aBackendThatSendsHintsBeforeItsAnswerIsUp() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TraefikProcess traefik = TraefikProcess.traefik().start()) {
            Thread.ofVirtual().start(() -> serve(server));
            traefik.write(
                    "out.yaml",
                    Renderings.on("node1.example.org")
                            .with(Renderings.service("app.example.org").peer(server.getLocalPort()))
                            .text());

            await().atMost(Duration.ofSeconds(20)).until(() -> asked.get() > 3);

            assertThat(traefik.live("services", "app.example.org:peers")
                            .orElseThrow()
                            .path("serverStatus")
                            .toString())
                    .contains("\"UP\"")
                    .doesNotContain("DOWN");
        }
    }

    @Test
    void anEdgeIsAskedForTheHostOfTheCheck() {
        String text = Renderings.on("node1.example.org")
                .with(Renderings.service("app.example.org")
                        .check(new HealthCheckDefinition.Http(
                                new HealthCheckDefinition.Common(Renderings.ServiceBuilder.schedule()),
                                new HealthCheckDefinition.Http.Request(
                                        "GET", "/", Optional.of("health.example.org"), Map.of()),
                                HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.DEFAULT, Optional.empty()),
                                Optional.empty(),
                                HttpVersion.HTTP_1_1))
                        .edge("https://app.node2.example.org"))
                .text();

        assertThat(text).contains("hostname: \"health.example.org\"");
    }
}
