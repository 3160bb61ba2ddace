package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.Sidecar.TIMEOUT;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that try to exhaust the HTTP API, to read it through another user's browser, or to guess the token. */
class MaliciousClientsIT {
    private static final int MAX_FROM_ONE_ADDRESS = 128;
    private static final int MAX_READERS = 64;

    @TempDir
    static Path directory;

    private static Sidecar sidecar;

    @BeforeAll
    static void aSidecarWithAToken() throws IOException {
        Files.writeString(directory.resolve("token"), "correct-horse-battery");
        sidecar = new Sidecar(directory);
        sidecar.write("watcher.yaml", """
                        node: node1.example.org
                        state_dir: state
                        api: {listen: "127.0.0.1:%d", token_file: token, hosts: [status.example.org]}
                        """.formatted(sidecar.port()))
                .services("version: 1\n")
                .start();
    }

    @AfterAll
    static void stop() {
        sidecar.close();
    }

    private static Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", sidecar.port());
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    private static void say(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** All that is answered on a connection of its own, which is closed afterwards. */
    private static String ask(String text) throws IOException {
        try (Socket socket = connect()) {
            say(socket, text);
            return DescribedResponses.checked(text, socket.getInputStream().readAllBytes());
        }
    }

    private static String ask(String line, String... headers) throws IOException {
        return ask(line + " HTTP/1.1\r\n"
                + String.join(
                        "",
                        List.of(headers).stream().map(header -> header + "\r\n").toList())
                + "Connection: close\r\n\r\n");
    }

    static boolean isClosed(Socket socket) {
        try {
            socket.setSoTimeout(1);
            return socket.getInputStream().read() < 0;
        } catch (java.net.SocketTimeoutException open) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    @Test
    @Tag("long")
    void whoSendsARequestByteByByteIsHungUpOnAndOthersAreServedMeanwhile() throws Exception {
        String head = "GET /api/v1/status HTTP/1.1\r\nHost: localhost\r\nX-Patience: ";
        List<Socket> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 50; i++) {
                Socket socket = connect();
                say(socket, head.substring(0, 1 + i % head.length()));
                slow.add(socket);
            }
            // Each says one more byte a second, so that none is ever idle.
            await().atMost(TIMEOUT).until(() -> {
                for (Socket socket : slow) {
                    try {
                        say(socket, "a");
                    } catch (IOException hungUp) {
                        continue;
                    }
                }
                assertThat(sidecar.get("/api/v1/registry").status()).isEqualTo(200);
                return slow.stream().allMatch(MaliciousClientsIT::isClosed);
            });
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    @Test
    @Tag("long")
    void aBodyThatDoesNotComeIsNotWaitedFor() throws IOException {
        try (Socket socket = connect()) {
            say(
                    socket,
                    "PUT /api/v1/drains/n HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer correct-horse-battery\r\n"
                            + "Content-Length: 100\r\n\r\n{");
            // To the end of the connection, which is theirs.
            socket.getInputStream().readAllBytes();
        }
    }

    @Test
    void oneAddressHasSoManyConnectionsAndNoMore() throws IOException {
        List<Socket> open = new ArrayList<>();
        try {
            for (int i = 0; i < 2 * MAX_FROM_ONE_ADDRESS; i++) {
                open.add(connect());
            }
            await().atMost(TIMEOUT)
                    .until(() ->
                            open.stream().filter(MaliciousClientsIT::isClosed).count() >= MAX_FROM_ONE_ADDRESS);
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> sidecar.get("/health/live").status() == 200);
    }

    @Test
    void soManyReadersFollowTheEventsAndNoMoreAndOneThatGoesMakesRoom() throws IOException {
        String follow = "GET /api/v1/events HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n\r\n";
        List<Socket> readers = new ArrayList<>();
        try {
            for (int i = 0; i < MAX_READERS; i++) {
                Socket reader = connect();
                say(reader, follow);
                assertThat(line(reader)).contains(" 200 ");
                readers.add(reader);
            }
            try (Socket tooMany = connect()) {
                say(tooMany, follow);
                assertThat(line(tooMany)).contains(" 503 ");
            }
            readers.removeLast().close();
            await().atMost(TIMEOUT).until(() -> {
                try (Socket next = connect()) {
                    say(next, follow);
                    return line(next).contains(" 200 ");
                }
            });
        } finally {
            for (Socket reader : readers) {
                reader.close();
            }
        }
    }

    private static String line(Socket socket) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int read = socket.getInputStream().read();
                read >= 0 && read != '\n';
                read = socket.getInputStream().read()) {
            line.append((char) read);
        }
        return line.toString();
    }

    @Test
    void whatIsTooLongIsRefused() throws IOException {
        String token = "Authorization: Bearer correct-horse-battery";
        assertThat(ask("GET /" + "a".repeat(5_000), "Host: localhost"))
                .startsWith("HTTP/1.")
                .contains(" 414 ");
        assertThat(ask("GET /api/v1/status", "Host: localhost", "X-Long: " + "a".repeat(20_000)))
                .startsWith("HTTP/1.1 431");
        assertThat(ask("PUT /api/v1/drains/n HTTP/1.1\r\nHost: localhost\r\n" + token
                        + "\r\nContent-Length: 70000\r\n\r\n"))
                .startsWith("HTTP/1.1 413");
        assertThat(sidecar.get("/api/v1/registry").status()).isEqualTo(200);
    }

    @Test
    void aNameThatIsNobodysHereIsRefusedButForProbes() throws IOException {
        for (String path : List.of("/", "/page/app.js", "/api/v1/status", "/openapi")) {
            String response = ask("GET " + path, "Host: evil.example:" + sidecar.port());
            assertThat(response).as(path).startsWith("HTTP/1.1 421").contains("api.hosts");
        }
        for (String path : List.of("/metrics", "/health/live")) {
            assertThat(ask("GET " + path, "Host: prometheus.example:" + sidecar.port()))
                    .as(path)
                    .startsWith("HTTP/1.1 200");
            for (String browser : List.of(
                    "Accept-Language: en",
                    "Sec-Fetch-Mode: cors",
                    "Origin: http://evil.example",
                    "User-Agent: Mozilla/5.0")) {
                assertThat(ask("GET " + path, "Host: evil.example:" + sidecar.port(), browser))
                        .as("%s by a page of %s", path, browser)
                        .startsWith("HTTP/1.1 421");
            }
        }
        for (String host : List.of("status.example.org", "node1.example.org:9180", "localhost", "outrider:9180")) {
            assertThat(ask("GET /api/v1/registry", "Host: " + host)).as(host).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void everyAnswerSaysWhatABrowserMayMakeOfIt() throws IOException {
        for (String path : List.of(
                "/api/v1/status", "/metrics", "/openapi", "/health/live", "/nothing", "/api/v1/services/none")) {
            String response = ask("GET " + path, "Host: localhost", "Origin: http://evil.example");
            String head = response.substring(0, response.indexOf("\r\n\r\n")).toLowerCase(java.util.Locale.ROOT);
            assertThat(head)
                    .as(path)
                    .contains(
                            "x-content-type-options: nosniff",
                            "content-security-policy: default-src 'none'; frame-ancestors 'none'",
                            "referrer-policy: no-referrer",
                            "cache-control: no-store",
                            "cross-origin-resource-policy: same-origin")
                    .doesNotContain("access-control-allow", "set-cookie", "server:");
        }
        String page = ask("GET /", "Host: localhost");
        assertThat(page.substring(0, page.indexOf("\r\n\r\n")))
                .contains("script-src 'self'", "frame-ancestors 'none'")
                .containsOnlyOnce("Content-Security-Policy")
                .containsOnlyOnce("Cache-Control")
                .doesNotContain("unsafe");
    }

    private static String reload(String token) throws IOException {
        return ask("POST /api/v1/reload", "Host: localhost", "Content-Length: 0", "Authorization: Bearer " + token);
    }

    @Test
    void aWrongTokenChangesNothingAndManyAreToldAndARightOneCountsAllTheSame() throws IOException {
        for (int i = 0; i < 70; i++) {
            assertThat(ask("POST /api/v1/reload", "Host: localhost", "Content-Length: 0"))
                    .as("who shows none guesses nothing")
                    .startsWith("HTTP/1.1 401");
        }
        for (int i = 0; i < 60; i++) {
            assertThat(reload("guess-" + i)).startsWith("HTTP/1.1 401");
        }
        // One a second is let through: a machine that is slow has to be given more of them.
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> reload("one-more").startsWith("HTTP/1.1 429"));
        sidecar.awaitEvent(
                "authentication_throttled",
                event -> event.path("reason").asText().startsWith("127.0.0.1"));

        assertThat(reload("correct-horse-battery")).startsWith("HTTP/1.1 200");
    }

    @Test
    void whoHoldsAllConnectionsOfAnAddressKeepsNobodyOutNorCutsWhoHasShownTheToken() throws IOException {
        List<Socket> held = new ArrayList<>();
        try (Socket operator = connect()) {
            String wish = "POST /api/v1/reload HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n"
                    + "Authorization: Bearer correct-horse-battery\r\n\r\n";
            say(operator, wish);
            assertThat(line(operator)).contains(" 200 ");
            for (int i = 0; i < 2 * MAX_FROM_ONE_ADDRESS; i++) {
                held.add(connect());
            }

            assertThat(ask("GET /api/v1/registry", "Host: localhost")).startsWith("HTTP/1.1 200");
            assertThat(reload("correct-horse-battery")).startsWith("HTTP/1.1 200");
            assertThat(isClosed(held.getFirst())).isTrue();
            operator.setSoTimeout((int) TIMEOUT.toMillis());
            say(operator, wish);
            // Behind what was answered before, which ends without a line's end.
            await().atMost(TIMEOUT).until(() -> line(operator).contains("HTTP/1.1 200"));
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }
    }

    @Test
    void aTokenFileThatOthersMayWriteIsNoTokenAndIsTold() throws IOException {
        Path token = directory.resolve("token");
        var mode = Files.getPosixFilePermissions(token);
        try {
            Files.setPosixFilePermissions(token, java.nio.file.attribute.PosixFilePermissions.fromString("rw-rw-rw-"));
            String response = ask(
                    "POST /api/v1/reload",
                    "Host: localhost",
                    "Content-Length: 0",
                    "Authorization: Bearer correct-horse-battery");
            assertThat(response).startsWith("HTTP/1.1 403").doesNotContain("correct-horse");
            sidecar.awaitEvent(
                    "token_unreadable", event -> event.path("reason").asText().contains("chmod go-w"));
        } finally {
            Files.setPosixFilePermissions(token, mode);
        }
    }

    @Test
    void itListensWhereItSaysAndNowhereElse() throws IOException {
        Set<Integer> listening = Sockets.listening(sidecar.pid());

        assertThat(listening).containsExactly(sidecar.port());
    }
}
