package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.Sidecar.TIMEOUT;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Taking something out by hand and giving it back, with users on it: docs/deploy.md. */
class DrainIT {
    private static final String NODE = "127.0.0.11";
    private static final String TOKEN = "s3cret";

    @TempDir
    static Path directory;

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static Nginx one;
    private static Nginx two;
    private static HaproxyProcess haproxy;
    private static Sidecar sidecar;

    /** A user who keeps a connection: one session in HAProxy for as long as it is open. */
    private static final class Guest implements AutoCloseable {
        private final Socket socket = new Socket();

        private Guest() throws IOException {
            socket.connect(new InetSocketAddress("127.0.0.1", haproxy.port("edge")), 5_000);
            socket.setSoTimeout(10_000);
        }

        /** One whom nginx {@code n1} serves. */
        static Guest ofOne() throws IOException {
            while (true) {
                Guest guest = new Guest();
                if (guest.ask().equals("n1")) {
                    return guest;
                }
                guest.close();
            }
        }

        /** Who answers on this connection. */
        String ask() throws IOException {
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: site\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            InputStream in = socket.getInputStream();
            StringBuilder response = new StringBuilder();
            // The body is a name and a line's end.
            while (!response.toString().matches("(?s).*\r\n\r\n..\n")) {
                int octet = in.read();
                if (octet < 0) {
                    throw new IOException("cut off after: " + response);
                }
                response.append((char) octet);
            }
            return response.substring(response.length() - 3, response.length() - 1);
        }

        void leave() throws IOException {
            socket.close();
        }

        @Override
        public void close() throws IOException {
            leave();
        }
    }

    @BeforeAll
    static void twoNodesBehindHaproxy() throws IOException {
        one = new Nginx("n1", directory, NODE, Sidecar.freePort()).start();
        two = new Nginx("n2", directory, "127.0.0.12", Sidecar.freePort()).start();
        haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                .section(
                        "defaults", List.of("mode tcp", "timeout connect 1s", "timeout client 5m", "timeout server 5m"))
                .frontend("edge", "site")
                .backend("site", "balance roundrobin")
                .start();
        Path token = Files.writeString(directory.resolve("token"), TOKEN + "\n");
        sidecar = new Sidecar(directory).services("""
                        version: 1
                        tcp:
                          site:
                            port: 8080
                            check: {type: http, path: /_healthz}
                            backends:
                              - {host: 127.0.0.11, port: %d}
                              - {host: 127.0.0.12, port: %d}
                        """.formatted(one.port(), two.port()));
        sidecar.write(
                "watcher.yaml", """
                        node: elsewhere
                        api: {listen: "127.0.0.1:%d", token_file: %s}
                        state_dir: %s
                        haproxy: {socket: %s}
                        health_checks: {interval: 500ms, timeout: 300ms}
                        """.formatted(sidecar.port(), token, directory.resolve("state"), haproxy.socket()));
        sidecar.start();
    }

    @AfterAll
    static void stopAll() {
        sidecar.close();
        haproxy.close();
        one.close();
        two.close();
    }

    @BeforeEach
    void nothingIsDrained() {
        for (JsonNode drain : drains()) {
            undrain(drain.path("target").asText());
        }
        await().atMost(TIMEOUT).until(() -> answerers().equals(Set.of("n1", "n2")));
    }

    private static Set<String> answerers() {
        return new Client(haproxy.port("edge")).answerers(6);
    }

    private static JsonNode drains() {
        return sidecar.get("/api/v1/drains").json();
    }

    private static Sidecar.Response change(String method, String path, String body, boolean withToken) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + sidecar.port() + "/api/v1/drains/" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (withToken) {
            request.header("Authorization", "Bearer " + TOKEN);
        }
        try {
            HttpResponse<String> response =
                    DescribedResponses.checked(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()));
            return new Sidecar.Response(
                    response.statusCode(),
                    response.headers().firstValue("Content-Type").orElse(""),
                    response.body());
        } catch (IOException | InterruptedException failed) {
            throw new AssertionError(failed);
        }
    }

    private static Sidecar.Response drain(String target, String body) {
        return change("PUT", target, body, true);
    }

    private static Sidecar.Response undrain(String target) {
        return change("DELETE", target, "", true);
    }

    private static Artefact.Ended outrider(String... arguments) {
        return Artefact.runIn(directory, arguments);
    }

    private static Admin state(Nginx node) {
        return haproxy.server("site", node.endpoint()).admin();
    }

    @Test
    void sessionsOnADrainedNodeEndByThemselvesWhileNewOnesGoElsewhere() throws IOException {
        Client clients = new Client(haproxy.port("edge"));
        try (Guest guest = Guest.ofOne();
                Client.Load load = clients.every(10)) {
            JsonNode drained = drain(NODE, "{\"reason\": \"new kernel\", \"for\": \"30m\"}")
                    .json();

            assertThat(drained.path("target").asText()).isEqualTo(NODE);
            assertThat(drained.path("kind").asText()).isEqualTo("node");
            assertThat(drained.path("reason").asText()).isEqualTo("new kernel");
            assertThat(drained.path("until").asText())
                    .isGreaterThan(drained.path("since").asText());
            await().atMost(TIMEOUT).until(() -> state(one) == Admin.DRAIN);
            assertThat(answerers()).containsExactly("n2");
            assertThat(guest.ask()).isEqualTo("n1");
            await().atMost(TIMEOUT).until(() -> drains().get(0).path("sessions").asLong() == 1);
            assertThat(sidecar.backend(one.endpoint()).path("state").asText()).isEqualTo("drain");

            assertThat(sidecar.get("/metrics", "text/plain").body()).contains("outrider_drains 1.0");

            Artefact.Ended impatient = outrider("drain", NODE, "--wait", "--timeout", "1s");
            assertThat(impatient.exit()).isEqualTo(1);

            sidecar.stop();
            assertThat(guest.ask()).isEqualTo("n1");
            sidecar.start();
            sidecar.awaitStatus(two.endpoint(), "up");
            sidecar.awaitStatus(one.endpoint(), "up");
            assertThat(sidecar.backend(one.endpoint()).path("state").asText()).isEqualTo("drain");
            assertThat(answerers()).containsExactly("n2");
            assertThat(guest.ask()).isEqualTo("n1");

            guest.leave();
            Artefact.Ended patient = outrider("drain", NODE, "--wait", "--json");
            assertThat(patient.exit()).isZero();
            assertThat(patient.out()).contains("\"sessions\":0");

            Artefact.Ended back = outrider("undrain", NODE);
            assertThat(back.exit()).isZero();
            await().atMost(TIMEOUT).until(() -> answerers().equals(Set.of("n1", "n2")));
            load.stop();
            assertThat(load.failures(Set.of("n1", "n2"))).isEmpty();
        }
        sidecar.awaitEvent("drain_ended", _ -> true);
    }

    @Test
    void theLastHealthyBackendIsDrainedByForceAlone() {
        drain("site/" + one.endpoint(), "");

        Sidecar.Response refused = drain(two.endpoint().split(":")[0], "");
        Artefact.Ended told = outrider("drain", "site", "--json");

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.type()).startsWith("application/problem+json");

        assertThat(told.exit()).isEqualTo(2);
        assertThat(told.out()).contains("{\"error\":");
        assertThat(answerers()).containsExactly("n2");

        assertThat(drain("site", "{\"force\": true}").status()).isEqualTo(200);
        await().atMost(TIMEOUT).until(() -> state(one) == Admin.DRAIN && state(two) == Admin.DRAIN);
        Artefact.Ended simulated = outrider("simulate", "--down", "127.0.0.12");
        assertThat(simulated.exit()).isEqualTo(1);
    }

    @Test
    void whoMayNotChangeAnythingDrainsNothing() {
        assertThat(change("PUT", NODE, "", false).status()).isEqualTo(401);
        assertThat(change("DELETE", NODE, "", false).status()).isEqualTo(401);
        assertThat(drains()).isEmpty();
    }

    @Test
    void whatIsWrongIsAnsweredWithWhatIsRight() {
        assertThat(drain("nobody", "").status()).isEqualTo(404);

        assertThat(drain("site/127.0.0.11:1", "").status()).isEqualTo(404);
        assertThat(drain(NODE, "{\"for\": \"soon\"}").status()).isEqualTo(400);
        assertThat(drain(NODE + "?kind=cluster", "").status()).isEqualTo(400);
        assertThat(undrain(NODE).status()).isEqualTo(404);

        assertThat(drain(NODE, "").status()).isEqualTo(200);
        assertThat(undrain(NODE).status()).isEqualTo(204);
        assertThat(sidecar.get("/openapi").body()).contains("/api/v1/drains/{target}", "DrainRequest");
    }

    @Test
    void aDrainThatCannotBeSavedIsInForceAndFailsTheCommand() throws IOException {
        Path file = directory.resolve("state/drains.json");
        Files.deleteIfExists(file);
        Path obstacle = Files.createDirectories(file.resolve("obstacle"));
        try {
            assertThat(outrider("drain", NODE).exit()).isOne();
            await().atMost(TIMEOUT).until(() -> state(one) == Admin.DRAIN);
        } finally {
            Files.delete(obstacle);
            Files.delete(file);
        }
    }
}
