package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code api.read_token_file}, only clients with a token can read the sidecar's state. */
@GuardsOrWrites
class ReadTokenIT {
    private static final String READS = "to-read-and-nothing-else";
    private static final String CHANGES = "to-change-and-to-read-too";
    /** An address of its own, so that the other tests are told what is wrong and not that it was too much. */
    private static final String GUESSER = "127.0.0.3";

    private static final List<String> PROTECTED = List.of(
            "/",
            "/page/app.js",
            "/page/none.js",
            "/metrics",
            "/metrics/meters",
            "/openapi",
            "/api/v1/status",
            "/api/v1/page",
            "/api/v1/events",
            "/api/v1/drains",
            "/api/v1/local/",
            "/api/v1/./local",
            "/nothing");

    @TempDir
    static Path directory;

    private static Sidecar sidecar;

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(directory.resolve("reads"), READS + "\n");
        Files.writeString(directory.resolve("changes"), CHANGES + "\n");
        sidecar = new Sidecar(directory);
        sidecar.write("watcher.yaml", """
                        node: n1
                        state_dir: state
                        api: {listen: "127.0.0.1:%d", token_file: changes, read_token_file: reads}
                        """.formatted(sidecar.port()))
                .services("""
                        version: 1
                        tcp: {site: {port: 7000, backends: [{host: n1, port: %d}]}}
                        """.formatted(Sidecar.freePort()))
                .start();
    }

    @AfterAll
    static void stop() {
        sidecar.close();
    }

    private static Socket connect(String from) throws IOException {
        return new Socket(InetAddress.ofLiteral("127.0.0.1"), sidecar.port(), InetAddress.ofLiteral(from), 0);
    }

    private static String ask(String line, String... headers) throws IOException {
        return askFrom("127.0.0.1", line, headers);
    }

    private static String askFrom(String address, String line, String... headers) throws IOException {
        try (Socket socket = connect(address)) {
            socket.setSoTimeout((int) Sidecar.TIMEOUT.toMillis());
            String more = String.join(
                    "", List.of(headers).stream().map(one -> one + "\r\n").toList());
            socket.getOutputStream()
                    .write((line + " HTTP/1.1\r\nHost: localhost:" + sidecar.port() + "\r\nConnection: close\r\n" + more
                                    + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return DescribedResponses.checked(line, socket.getInputStream().readAllBytes());
        }
    }

    private static String bearer(String token) {
        return "Authorization: Bearer " + token;
    }

    private static String login(String password) {
        return "Authorization: Basic "
                + Base64.getEncoder().encodeToString(("anybody:" + password).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void withoutATokenNothingIsShownButHealth() throws IOException {
        for (String path : PROTECTED) {
            for (String method : List.of("GET ", "HEAD ", "OPTIONS ")) {
                assertThat(ask(method + path)).as(method + path).startsWith("HTTP/1.1 401");
            }
        }
        assertThat(ask("POST /metrics/meters", "Content-Length: 0")).startsWith("HTTP/1.1 401");
        assertThat(ask("POST /api/v1/drains/../../../metrics/meters", "Content-Length: 0"))
                .startsWith("HTTP/1.1 401");
        String events = ask("GET /api/v1/events", "Accept: text/event-stream");
        assertThat(events)
                .startsWith("HTTP/1.1 401")
                .containsIgnoringCase("WWW-Authenticate: Basic realm=\"Outrider\"")
                .containsIgnoringCase("WWW-Authenticate: Bearer")
                .contains("api.read_token_file");
        assertThat(ask("GET /", "Accept: text/html,*/*"))
                .as("what a browser shows to who gives no login")
                .startsWith("HTTP/1.1 401")
                .contains("text/plain", "api.read_token_file");
        for (String path : List.of("/health", "/health/live", "/health/ready", "/health/started")) {
            assertThat(ask("GET " + path)).as(path).startsWith("HTTP/1.1 200");
        }
        assertThat(ask("GET /api/v1/local")).as("the report for peers").startsWith("HTTP/1.1 401");
    }

    @Test
    void healthDoesNotQuoteARefusedRegistry() throws IOException {
        String good = Files.readString(directory.resolve("services.yaml"));
        try {
            sidecar.services("version: 1\ntcp: {payroll: {port: payroll}}\n");

            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> ask("GET /health/ready").matches("(?s).*\"last_good\": ?true.*"));
            assertThat(ask("GET /api/v1/status", bearer(READS))).contains("payroll");
            assertThat(ask("GET /health")).doesNotContain("payroll");
        } finally {
            sidecar.services(good);
        }
    }

    @Test
    void bothTokensReadAsBearerAndAsPassword() throws IOException {
        for (String header : List.of(bearer(READS), bearer(CHANGES), login(READS), login(CHANGES))) {
            for (String path : List.of("/", "/metrics", "/api/v1/status", "/openapi")) {
                assertThat(ask("GET " + path, header)).as(path).startsWith("HTTP/1.1 200");
            }
        }
        for (String header : List.of(bearer("wrong"), login("wrong"), "Authorization: Basic %%%", "Authorization: x")) {
            assertThat(ask("GET /metrics", header)).as(header).startsWith("HTTP/1.1 401");
        }
    }

    @Test
    void whoGuessesOnWaitsForHisAnswerAndTheTokenStillCounts() throws IOException {
        for (int i = 0; i < 60; i++) {
            askFrom(GUESSER, "GET /metrics", login("guess-" + i));
        }
        await().atMost(Sidecar.TIMEOUT)
                .until(() ->
                        askFrom(GUESSER, "GET /metrics", bearer("one-more")).startsWith("HTTP/1.1 429"));
        for (int i = 0; i < 5; i++) {
            // Who does not wait for it either.
            try (Socket socket = connect(GUESSER)) {
                socket.getOutputStream()
                        .write("GET / HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer no\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
            }
        }

        assertThat(askFrom(GUESSER, "GET /metrics", bearer(READS))).startsWith("HTTP/1.1 200");
        assertThat(askFrom(GUESSER, "GET /metrics"))
                .as("who shows none is asked for one")
                .startsWith("HTTP/1.1 401");
        assertThat(askFrom(GUESSER, "GET /metrics", bearer("one-more"))).startsWith("HTTP/1.1 4");
        assertThat(sidecar.errors()).isEmpty();
    }

    @Test
    void whatABrowserRemembersChangesNothing() throws IOException {
        for (String header : List.of(login(CHANGES), login(READS), bearer(READS))) {
            assertThat(ask("POST /api/v1/reload", header, "Content-Length: 0"))
                    .as(header)
                    .startsWith("HTTP/1.1 401")
                    .doesNotContainIgnoringCase("Basic realm");
        }
        assertThat(ask("POST /api/v1/reload", bearer(CHANGES), "Content-Length: 0"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void anExchangedTokenCountsAtOnceAndTheFormerOneNoLonger() throws IOException {
        Path file = directory.resolve("reads");
        try {
            Files.writeString(file, "another-one-to-read-with");
            assertThat(ask("GET /metrics", bearer("another-one-to-read-with"))).startsWith("HTTP/1.1 200");
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> ask("GET /metrics", bearer(READS)).startsWith("HTTP/1.1 401"));
        } finally {
            Files.writeString(file, READS);
        }
    }

    @Test
    @Tag("long")
    void thePageWorksWithALoginAndSaysWhenThereIsNone() throws Exception {
        assumeTrue(Chromium.installed(), "no Chromium on this machine: install chromium-headless-shell");
        try (Chromium chromium = new Chromium()) {
            String url = "http://127.0.0.1:" + sidecar.port() + "/";
            Chromium.Window window = chromium.open(url, ColorScheme.LIGHT, Chromium.DESK, READS);
            Page page = window.page();
            shows(page.locator("#live"), "Live");
            shows(page.locator("#events"), "started");
            assertThat(new ArrayList<>(window.complaints()))
                    .as(() -> "it logged " + sidecar.errors())
                    .isEmpty();
            page.evaluate("() => { import('/page/sidecar.js').then((module) => module.change('POST', 'api/v1/reload'))"
                    + ".then((done) => (window.done = done)); }");
            shows(page.locator("#token"), "Token needed");
            page.locator("#token").getByLabel("Token").fill(CHANGES);
            page.keyboard().press("Enter");
            page.waitForCondition(() -> Boolean.TRUE.equals(page.evaluate("window.done")));

            Path file = directory.resolve("reads");
            Files.writeString(file, "exchanged-while-it-was-open");
            try {
                shows(page.locator("#away"), "needs a login");
            } finally {
                Files.writeString(file, READS);
            }
            shows(page.locator("#live"), "Live");
        }
    }

    private static void shows(Locator place, String text) {
        PlaywrightAssertions.assertThat(place)
                .containsText(text, new LocatorAssertions.ContainsTextOptions().setTimeout(Sidecar.TIMEOUT.toMillis()));
    }
}
