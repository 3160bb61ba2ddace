package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeRelayRouters;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Challenges that come in at a real Traefik, for another node. Certificates of a real CA: {@code ContainersWithLabels}.
 */
@Tag("slow")
class AcmeChallengeRelayTest {
    private static final String TOKEN = "t".repeat(43);
    private static final String PROOF = TOKEN + "." + "k".repeat(43);

    private static String get(TraefikProcess traefik, String token) {
        return Debian.run(
                        20,
                        "curl",
                        "-s",
                        "-w",
                        " %{http_code}",
                        "-H",
                        "Host: shop.example.org",
                        "http://127.0.0.1:" + traefik.port("web") + AcmeChallengeRelayRouters.PATH + token)
                .said();
    }

    /** An application that proves its own name, and has a page for any other path. */
    private static PlainHttpServer application() throws IOException {
        PlainHttpServer server = new PlainHttpServer(exchange -> {
            byte[] body = (exchange.getRequestURI().getPath().endsWith(TOKEN) ? PROOF : "for the office alone")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        return server;
    }

    @Test
    void aProofOfAnyNodeIsHandedOnAndNothingElseAndWithoutOutriderTraefikAnswersItself(@TempDir Path directory)
            throws Exception {
        Vertx vertx = Vertx.vertx();
        PlainHttpServer other = application();
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .options("web", "allowACMEByPass: true")
                .settings(
                        "certificatesResolvers: {le: {acme: {storage: %s/acme.json, httpChallenge: {entryPoint: web}}}}"
                                .formatted(directory))
                .start()) {
            try (AcmeChallengeRelay relay = new AcmeChallengeRelay(vertx)) {
                // Its usual port is taken, and one node is dead.
                int port = relay.open(
                        new Endpoint("127.0.0.1", traefik.port("web") - 10),
                        Stream.of(FreePorts.next(), traefik.port("web"), other.port())
                                .map(edge -> URI.create("http://127.0.0.1:" + edge))
                                .toList());
                StartedFiles.WRITER.keep(
                        List.of(traefik.provided().resolve("outrider.yaml")),
                        new AcmeChallengeRelayRouters(List.of("web"), new Endpoint("127.0.0.1", port), false, true));

                await().atMost(Duration.ofSeconds(30)).until(() -> get(traefik, TOKEN), (PROOF + " 200")::equals);
                assertThat(get(traefik, "u".repeat(43))).isEqualTo(" 404");
            }

            String own = "o".repeat(43);
            await().atMost(Duration.ofSeconds(30)).until(() -> get(traefik, own), " 404"::equals);
            assertThat(traefik.logged("error"))
                    .anyMatch(line -> line.contains("Cannot retrieve the ACME challenge") && line.contains(own));
        } finally {
            other.close();
            vertx.close();
        }
    }
}
