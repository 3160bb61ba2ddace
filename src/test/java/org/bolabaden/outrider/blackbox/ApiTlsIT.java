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
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP interface over TLS, and with certificates on both ends, by openssl's certificates and curl. */
@GuardsOrWrites
class ApiTlsIT {
    private static final String STATUS = "/api/v1/status";
    private static final int MAX_FROM_ONE_ADDRESS = 128;

    @TempDir
    static Path shared;

    private static Pki ours;
    private static Pki.Issued node;
    private static Pki.Issued caller;

    @TempDir
    Path directory;

    private Sidecar sidecar;

    @BeforeAll
    static void certificates() {
        ours = new Pki(shared.resolve("ours"));
        node = ours.issue("node");
        caller = ours.issue("caller");
    }

    @AfterEach
    void stop() {
        if (sidecar != null) {
            sidecar.close();
        }
    }

    /**
     * The certificate that it shows is in {@code own.pem} and {@code own.key}, callers' CAs in {@code ca.pem}.
     */
    private Sidecar start() throws IOException {
        Files.writeString(directory.resolve("token"), "correct-horse-battery");
        Pki.exchange(node.certificate(), directory.resolve("own.pem"));
        Pki.exchange(node.key(), directory.resolve("own.key"));
        Pki.exchange(ours.ca(), directory.resolve("ca.pem"));
        sidecar = new Sidecar(directory);
        sidecar.write("watcher.yaml", """
                        node: n1
                        state_dir: state
                        peers: {list: [], ca_file: %s}
                        api:
                          listen: "127.0.0.1:%d"
                          token_file: token
                          tls: {certificate_file: own.pem, key_file: own.key, client_ca_file: ca.pem}
                        """.formatted(ours.ca(), sidecar.port()))
                .services("""
                        version: 1
                        tcp:
                          db:
                            port: 7000
                            check: {type: tcp}
                            backends: [{host: 127.0.0.1, port: 7001}, {host: 127.0.0.1, port: 7002}]
                        """)
                .launch();
        await().atMost(TIMEOUT).until(() -> curl("/health/live").status() == 200);
        return sidecar;
    }

    /** What curl got; status 0: no response at all. */
    private record Response(int exit, int status, String body) {}

    private Response curl(String path, String... options) {
        List<String> arguments = new ArrayList<>(List.of(
                "-sS",
                "-m",
                "20",
                "--path-as-is",
                "--cacert",
                ours.ca().toString(),
                "-w",
                "\n%{method} %{content_type}\n%{http_code}"));
        arguments.addAll(List.of(options));
        arguments.add("https://127.0.0.1:" + sidecar.port() + path);
        Pki.Programs.Ended ended = Pki.Programs.run(directory, "curl", arguments.toArray(String[]::new));
        int last = ended.text().lastIndexOf('\n');
        String code = ended.text().substring(last + 1);
        // curl writes its complaint after the code.
        int status = code.matches("\\d{3}") ? Integer.parseInt(code) : 0;
        if (ended.exit() == 0) {
            int end = ended.text().lastIndexOf('\n', last - 1);
            String[] asked = ended.text().substring(end + 1, last).split(" ", 2);
            DescribedResponses.checked(
                    asked[0],
                    path,
                    new Sidecar.Response(status, asked[1], ended.text().substring(0, end)));
        }
        return new Response(ended.exit(), status, ended.text());
    }

    private Response curlAs(Pki.Issued who, String path) {
        return curl(
                path, "--cert", who.certificate().toString(), "--key", who.key().toString());
    }

    private Artefact.Ended command(String... words) {
        return Artefact.runIn(directory, words);
    }

    @Test
    void onlyWhoShowsACertificateOfTheCaIsToldAnything() throws IOException {
        start();
        Pki.Issued strange = new Pki(shared.resolve("theirs")).issue("stranger");
        Pki.Issued late = ours.expired("late");

        assertThat(curlAs(caller, STATUS).status()).isEqualTo(200);
        Response nobody = curl(STATUS);
        assertThat(nobody.status()).isEqualTo(403);
        assertThat(nobody.body()).contains("api.tls.client_ca_file").doesNotContain("backends");
        for (String path : List.of(
                "/metrics",
                "/",
                "/openapi",
                "/api/v1/local",
                "/health/../api/v1/status",
                "/health/live/../../metrics")) {
            assertThat(curl(path).status()).as(path).isEqualTo(403);
        }
        for (Pki.Issued refused : List.of(strange, late)) {
            Response response = curlAs(refused, STATUS);
            assertThat(response.exit()).as(response.body()).isNotZero();
            assertThat(response.body()).contains("alert");
        }
        assertThat(Pki.Programs.run(directory, "curl", "-sS", "-m", "20", "http://127.0.0.1:" + sidecar.port() + STATUS)
                        .exit())
                .as("in the clear")
                .isNotZero();
        // What asks on this machine whether it lives needs none.
        assertThat(curl("/health/ready").status()).isIn(200, 503);
    }

    @Test
    void whoConnectsAndSaysNothingIsCountedBeforeHisHandshake() throws IOException {
        start();
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < MAX_FROM_ONE_ADDRESS + 40; i++) {
                silent.add(new Socket("127.0.0.1", sidecar.port()));
            }
            // Sooner than a handshake may take, after which all of them are closed.
            await().atMost(Duration.ofSeconds(8))
                    .until(() ->
                            silent.stream().filter(MaliciousClientsIT::isClosed).count() >= 40);
            assertThat(silent).anyMatch(socket -> !MaliciousClientsIT.isClosed(socket));
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
        await().atMost(TIMEOUT).until(() -> curl("/health/live").status() == 200);
    }

    @Test
    void theCommandsOfTheNodeReachIt() throws IOException {
        start();

        assertThat(command("status", "--live").exit()).isZero();
        assertThat(command("drain", "db/127.0.0.1:7001", "--force").err()).isEmpty();
        assertThat(curlAs(caller, "/api/v1/drains").body()).contains("db/127.0.0.1:7001");
        assertThat(command("undrain", "db/127.0.0.1:7001").exit()).isZero();

        // The server's certificate is not the one that the command expects, so the command must not send the token.
        Pki.exchange(new Pki(shared.resolve("others")).issue("impostor").certificate(), directory.resolve("own.pem"));
        Files.writeString(
                directory.resolve("watcher.yaml"),
                Files.readString(directory.resolve("watcher.yaml")).replace("client_ca_file: ca.pem", ""));
        Artefact.Ended elsewhere = Artefact.runIn(
                Files.writeString(
                                Files.createDirectories(directory.resolve("other"))
                                        .resolve("watcher.yaml"),
                                "api: {listen: \"127.0.0.1:%d\", tls: {certificate_file: ../own.pem, key_file: ../own.key}}\n"
                                        .formatted(sidecar.port()))
                        .getParent(),
                "status");
        assertThat(elsewhere.exit()).isEqualTo(2);
        assertThat(elsewhere.err()).contains("api.tls.certificate_file");
    }

    @Test
    void exchangedFilesAreShownFromTheNextConnectionOnAndNoRequestIsLost() throws Exception {
        start();
        Pki.Issued next = ours.issue("next");
        Map<Integer, Integer> responses = new TreeMap<>();
        AtomicBoolean enough = new AtomicBoolean();
        Thread client = Thread.ofPlatform().start(() -> {
            while (!enough.get()) {
                responses.merge(curlAs(caller, STATUS).status(), 1, Integer::sum);
            }
        });

        // One after the other, with time between: what is half exchanged is not taken up.
        Pki.exchange(next.certificate(), directory.resolve("own.pem"));
        sidecar.awaitEvent("certificate_unusable", _ -> true);
        Pki.exchange(next.key(), directory.resolve("own.key"));
        sidecar.awaitEvent(
                "certificate_renewed", event -> event.path("reason").asText().contains("api.tls"));
        enough.set(true);
        client.join();

        assertThat(responses).containsOnlyKeys(200);
        Pki.Programs.Ended shown =
                Pki.Programs.run(directory, "openssl", "s_client", "-connect", "127.0.0.1:" + sidecar.port());
        assertThat(shown.text()).containsPattern("subject=CN ?= ?next");
        assertThat(command("status", "--live").exit()).isZero();
    }

    @Test
    void callersOfACaThatIsExchangedAreShutOutOnTheConnectionsThatTheyHaveToo() throws Exception {
        start();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                PemFiles.credentials(new HealthCheckTlsSettings.Credentials(caller.certificate(), caller.key())),
                PemFiles.cas(ours.ca()),
                null);
        try (SSLSocket kept = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", sidecar.port())) {
            assertThat(ask(kept)).contains(" 200 ");

            Pki.exchange(new Pki(shared.resolve("successor")).ca(), directory.resolve("ca.pem"));
            sidecar.awaitEvent("certificate_renewed", event -> true);

            assertThat(ask(kept)).contains(" 403 ");
        }
        assertThat(curlAs(caller, STATUS).status()).isNotEqualTo(200);
    }

    /** The status line; the response is read to its end. */
    private static String ask(Socket socket) throws IOException {
        socket.setSoTimeout(20_000);
        socket.getOutputStream()
                .write("GET /api/v1/registry HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        var in = socket.getInputStream();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int read = in.read();
            if (read < 0) {
                return head.toString();
            }
            head.append((char) read);
        }
        var length =
                java.util.regex.Pattern.compile("(?i)content-length: (\\d+)").matcher(head);
        assertThat(length.find()).as(head.toString()).isTrue();
        in.readNBytes(Integer.parseInt(length.group(1)));
        return head.substring(0, head.indexOf("\r\n"));
    }

    @Test
    void whatCannotBeUsedEndsTheStartWithOneLine() throws IOException {
        sidecar = new Sidecar(directory).services("version: 1\n");
        Map<String, String> faults = Map.of(
                "certificate_file: none.pem",
                "none.pem",
                "certificate_file: %s, key_file: %s".formatted(node.certificate(), caller.key()),
                caller.key().toString(),
                "certificate_file: %s, key_file: %s".formatted(node.key(), node.key()),
                node.key().toString());
        faults.forEach((setting, file) -> {
            sidecar.write(
                    "watcher.yaml",
                    "state_dir: state\napi: {listen: \"127.0.0.1:%d\", tls: {%s}}\n"
                            .formatted(sidecar.port(), setting));
            Artefact.Ended ended = Artefact.runIn(directory, "run");
            assertThat(ended.exit()).as(setting).isEqualTo(2);
            assertThat(ended.err().lines())
                    .as(setting)
                    .singleElement()
                    .asString()
                    .contains("api.tls", file);
        });
    }
}
