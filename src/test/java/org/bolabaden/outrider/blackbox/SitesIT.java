package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Each word of docs/reference/services.md, with real requests: the same file and the same answers on each edge. */
@ParameterizedClass
@MethodSource("edges")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SitesIT {
    private static final String SECRET = "$2y$05$abcdefghijklmnopqrstuuOQiyCxlgf/oeuTqixKmWdcYUh4Hjl0a";
    private static final Map<String, Integer> PORTS = new HashMap<>();

    @TempDir
    static Path directory;

    private static SiteBackends backends;
    private static Server grpc;
    private static SiteNode node;
    private static String services;
    private static String warnings;

    @Parameter
    String edge;

    /** Who names another Traefik wants to know of that alone. */
    static Stream<String> edges() {
        return System.getProperty("outrider.traefik") == null
                ? Stream.of(SiteNode.TRAEFIK, "V3_2")
                : Stream.of(SiteNode.TRAEFIK);
    }

    @BeforeParameterizedClassInvocation
    static void start(String edge) throws IOException {
        backends = new SiteBackends();
        grpc = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", Sidecar.freePort()))
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        node = new SiteNode(edge, Files.createTempDirectory(directory, edge));
        Stream.of("a", "b", "c", "chat1", "chat2").forEach(name -> PORTS.put(name, backends.start(name)));
        Stream.of("shared", "alone", "relayed", "nobody").forEach(name -> PORTS.put(name, Sidecar.freePort()));
        PORTS.putAll(Map.of(
                "tls",
                backends.start("tls", node.certificate),
                "proxied",
                backends.startBehindProxy("proxied"),
                "greeter",
                backends.greeter(),
                "grpc",
                grpc.getPort()));
        services = Files.readString(Path.of("src/test/resources/sites/every-word.yaml"))
                .replace("@ca@", node.pki.ca().toString());
        PORTS.forEach((name, port) -> services = services.replace("@" + name + "@", port.toString()));
        node.sidecar.write("users", "\uFEFF# As Windows saves it\r\nann:" + SECRET + "\r\nbob:in the clear\r\n");
        node.sidecar.write("504.html", "<p>100% sorry");
        warnings = node.start(services);
        await().atMost(Sidecar.TIMEOUT).until(() -> node.get("www.example.org/"), "a / 200"::equals);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        node.close();
        backends.close();
        grpc.shutdownNow();
    }

    private boolean isTraefik() {
        return edge.equals(SiteNode.TRAEFIK);
    }

    @Test
    void theClosestHostAndTheLongestPathGetARequest() {
        Map.of(
                        "www.example.org/api",
                        "b /api",
                        "WWW.example.org/api/users?id=1",
                        "b /api/users?id=1",
                        "www.example.org/apiary",
                        "a /apiary",
                        "www.example.org/v1.0/x",
                        "b /v1.0/x",
                        "www.example.org/api/old/users?id=1",
                        "c /users?id=1",
                        "www.example.org/api/old",
                        "c /",
                        "anybody.example.org/a.css",
                        "c /a.css",
                        "api.example.org/else",
                        "c /else",
                        "pr-7.example.org/",
                        "b /",
                        "example.com/.well-known/x",
                        "b /.well-known/x")
                .forEach((url, response) -> assertThat(node.get(url)).as(url).isEqualTo(response + " 200"));
        assertThat(node.get("two.labels.example.org/")).matches("(?s).* (404|418)");
        assertThat(node.sidecar
                        .get("/api/v1/services/www.example.org%2Fapi%2Fold%2Fx")
                        .json()
                        .path("name")
                        .asText())
                .isEqualTo("old-api");
    }

    @Test
    void aPathThatEndsWithADollarTakesNothingBelowIt() {
        Map.of("/", "a", "/api", "a", "/api/ping/?x", "a", "/api/ping/x", "b", "/else", "c")
                .forEach((path, server) ->
                        assertThat(node.get("api.example.org" + path)).isEqualTo(server + " " + path + " 200"));
        Stream.of("/report", "/report/", "/report//", "/report/.", "/REPORT", "/report;x", "/report%2f", "/report/x/..")
                .forEach(path ->
                        assertThat(node.get("www.example.org" + path)).as(path).matches("(?s).* (302|400|401|418)"));
        assertThat(node.get("www.example.org/report/public")).isEqualTo("a /report/public 200");
    }

    @Test
    void haproxyLetsClientsWaitForABusyBackendAndAnswersWithOurPage() {
        if (isTraefik()) {
            assertThat(warnings).contains("max_sessions", "error_pages");
            return;
        }
        long began = System.nanoTime();
        assertThat(node.get("narrow.example.org/never?[1-3]", "--parallel", "--parallel-immediate"))
                .contains("<p>100% sorry", " 504");
        assertThat(Duration.ofNanos(System.nanoTime() - began))
                .as("one after the other")
                .isGreaterThan(Duration.ofSeconds(3));
    }

    @Test
    void aLoginHoldsHoweverItsPathIsSpelt() {
        assertThat(node.get("www.example.org/admin/", "-u", "ann:secret")).isEqualTo("a /admin/ 200");
        assertThat(node.get("www.example.org/admin/", "-u", "ann:wrong")).endsWith(" 401");
        for (String path : List.of(
                "/admin",
                "//admin",
                "/%61dmin/",
                "/x/../admin",
                "/./admin",
                "/x/%2e%2e/admin",
                "/admin%2Fx",
                "/x/..%2fadmin",
                "/admin;x=1/",
                "/;x/admin",
                "/ADMIN",
                "/%2fadmin",
                "/api/..;/admin",
                "./admin")) {
            assertThat(node.get("www.example.org" + path)).as(path).matches("(?s).* (302|400|401|418)");
        }
        assertThat(node.get("www.node1.example.org/admin")).doesNotEndWith(" 200");
    }

    @Test
    void aFileOfLoginsThatIsMissingLetsNobodyInAndIsToldOf() {
        assertThat(node.get("locked.example.org/", "-u", "nobody:")).endsWith(" 401");
        assertThat(warnings).contains("missing", "users:3:").doesNotContain("in the clear", SECRET);
        node.sidecar.awaitEvent("login_unusable", event -> event.toString().contains("missing"));
    }

    @Test
    void onlyAllowedAddressesGetInWhateverTheyClaim() {
        assertThat(node.get("office.example.org/", "--interface", "127.0.0.5")).isEqualTo("a / 200");
        assertThat(node.get("office.example.org/", "-H", "X-Forwarded-For: 127.0.0.5"))
                .endsWith(" 403");
        assertThat(node.get("office.node1.example.org/")).endsWith(" 403");
    }

    @Test
    void anotherServerDecidesAndNoClientCanSayWhoHeIs() {
        assertThat(node.get("sso.example.org/cart?id=1", "-i", "-H", "X-Forwarded-Uri: /public"))
                .contains("https://login.example.org/?back=sso.example.org/cart?id=1")
                .endsWith("log in 302");
        assertThat(node.get(
                        "sso.example.org/headers",
                        "-b",
                        "session=ann",
                        "-H",
                        "Remote-User: root",
                        "-H",
                        "Remote-Groups: root"))
                .contains("remote-user=ann")
                .doesNotContain("root");
        assertThat(node.get("sso.example.org/upload", "-b", "session=ann", "-d", "x".repeat(50_000)))
                .isEqualTo("50000 bytes 200");
        assertThat(node.get("no-sso.example.org/", "-b", "session=ann")).matches("(?s).* 50.");
    }

    @Test
    void aSignInPageOfAnyOrdinarySizeArrivesWhole() {
        for (int bytes : List.of(0, 8_500, 300_000)) {
            assertThat(node.get("sso.example.org/", "-i", "-H", "X-Page-Bytes: " + bytes))
                    .contains("set-cookie: a=1", "set-cookie: b=2")
                    .endsWith("\r\n" + "p".repeat(bytes) + " 403");
        }
        assertThat(node.get("sso.example.org/[1-2]", "--http1.1", "-H", "X-Page-Bytes: 8500", "-d", "x".repeat(50_000)))
                .isEqualTo(("p".repeat(8_500) + " 403").repeat(2));
        assertThat(node.get("sso.example.org/[1-2]", "--http1.1", "-I", "-H", "X-Page-Bytes: 8500"))
                .doesNotContain("ppp")
                .endsWith(" 403");
    }

    @Test
    void aHeaderThatTheEdgeSetsArrivesInNoOtherSpelling() {
        for (String name : List.of("Remote_User", "REMOTE.USER", "remote~groups")) {
            assertThat(node.get(
                            "sso.example.org/headers", "-b", "session=ann", "-H", name + ": root", "-H", "My_Own: 1"))
                    .contains("remote-user=ann", "my_own=1")
                    .doesNotContain("root");
        }
        assertThat(node.get("shop.example.org/headers", "-H", "X_Shop: forged", "-H", "x.debug: forged"))
                .contains("x-shop=50")
                .doesNotContain("forged");
    }

    @Test
    void onlyATrustedProxyNamesTheClientsAddress() {
        Function<String, String> sentFrom = address -> node.get(
                "www.example.org/headers",
                "--interface",
                address,
                "-H",
                "X-Forwarded-For: 10.1.2.3",
                "-H",
                "X-Real-Ip: 10.1.2.3");

        assertThat(sentFrom.apply("127.0.0.5"))
                .contains("x-forwarded-for=127.0.0.5", "x-real-ip=127.0.0.5")
                .doesNotContain("10.1.2.3");
        assertThat(sentFrom.apply("127.0.0.9")).contains("x-forwarded-for=10.1.2.3", "x-real-ip=10.1.2.3");
        if (!isTraefik()) {
            assertThat(node.get(
                            "www.example.org/headers",
                            "-H",
                            "X_Forwarded_For: 10.1.2.3",
                            "-H",
                            "X-Real.Ip: 10.1.2.3",
                            "-H",
                            "Forwarded: for=10.1.2.3"))
                    .endsWith(" 200")
                    .doesNotContain("10.1.2.3");
        }
    }

    @Test
    void whoAsksTooOftenIsRefusedAndNobodyElse() {
        assertThat(node.get("busy.example.org/[1-4]"))
                .startsWith("a /1 200a /2 200a /3 200")
                .endsWith(" 429");
        assertThat(node.get("busy.example.org/", "--interface", "127.0.0.5")).isEqualTo("a / 200");
    }

    @Test
    void headersAreSetAsTheyAreWrittenAndTakenAway() {
        assertThat(node.get("shop.example.org/headers", "-i", "-H", "X-Debug: 1"))
                .contains("x-shop=50%[src] 'a' \"b\" \\ {{c}} #d $e\n", "x-frame-options: DENY")
                .doesNotContain("x-debug", "x-powered-by");
    }

    private static String sent(String url, String method) {
        return node.get(url, "-X", method, "-o", "/dev/null", "-w", "%{http_code} %{redirect_url}");
    }

    @Test
    void clientsAreSentOnWithPathAndQuery() {
        assertThat(sent("old.example.net/cart?id=1", "GET")).isEqualTo("301 https://shop.example.org/cart?id=1");
        assertThat(sent("shop.example.org/start", "POST")).isEqualTo("308 https://shop.example.org/start/here");
        assertThat(sent("shop.example.org/start/here", "GET")).isEqualTo("200 ");
        assertThat(sent("shop.example.org/blog/1?x", "GET")).isEqualTo("301 https://blog.example.org/all%20posts/1?x");
        assertThat(sent("shop.example.org/en//example.com", "GET")).startsWith("301 https://shop.example.org/");
    }

    @Test
    void plainHttpIsServedWhereThatIsSaidAlone() {
        assertThat(node.get("http://localhost/")).isEqualTo("a / 200");
        Stream.of("www.example.org/", "www.example.org/admin", "anybody.example.org/")
                .forEach(url -> assertThat(sent("http://" + url, "GET")).as(url).startsWith("302 https://"));
    }

    @Test
    void textIsCompressed() {
        assertThat(node.get("localhost/text", "-i", "--compressed"))
                .contains("content-encoding: ")
                .endsWith("text ".repeat(2_000) + " 200");
    }

    @Test
    void aRequestThatIsTooLargeIsRefusedWithAndWithoutALength() {
        assertThat(node.get("localhost/upload", "-d", "x".repeat(100_000))).isEqualTo("100000 bytes 200");
        assertThat(node.get("localhost/upload", "--http1.1", "-H", "Expect: 100-continue", "-d", "x".repeat(100_001)))
                .endsWith(" 413");
        assertThat(node.get("localhost/upload", "--http1.1", "-H", "Transfer-Encoding: chunked", "-d", "small"))
                .isEqualTo("5 bytes 200");
        // The refusal may cut the upload before its status is read.
        assertThat(node.get(
                        "localhost/upload", "--http1.1", "-H", "Transfer-Encoding: chunked", "-d", "x".repeat(100_001)))
                .matches("(?s).* (411|413|000)");
    }

    @Test
    void aSilentBackendIsGivenUp() {
        assertThat(node.get("hasty.example.org/never")).endsWith(" 504");
    }

    @Test
    void trafficAndCheckSpeakTheSame() throws IOException {
        Stream.of("h2c", "h2", "edges")
                .forEach(name -> assertThat(node.get(name + ".example.org/version"))
                        .as(name)
                        .isEqualTo("h2 200"));
        assertThat(node.get("checked.example.org/")).isEqualTo("tls / 200");
        Path request = Files.write(directory.resolve("question"), new byte[5]);
        assertThat(node.get(
                        "grpc.example.org/grpc.health.v1.Health/Check",
                        "-i",
                        "-H",
                        "Content-Type: application/grpc",
                        "-H",
                        "TE: trailers",
                        "--data-binary",
                        "@" + request))
                .contains("grpc-status: 0");
    }

    @Test
    void aBackendsCertificateIsVerifiedUnlessThatIsSaid() {
        assertThat(node.get("wary.example.net/")).matches("(?s).* 50.");
        assertThat(node.get("trusting.example.net/")).isEqualTo("tls / 200");
        assertThat(warnings).contains("http.trusting.example.net.tls.verify");
    }

    @Test
    void whatOneEdgeAloneCanDoLintNamesOnTheOther() {
        String withCertificate = node.get("clients.example.org/", "--cert", "site.pem");
        assertThat(node.get("clients.example.org/")).doesNotEndWith(" 200");
        if (isTraefik()) {
            assertThat(withCertificate).isEqualTo("a / 200");
            assertThat(node.get("mine.example.org/x")).isEqualTo("a /mine/x 200");
            assertThat(warnings).contains("proxied.example.org.send_proxy");
        } else {
            assertThat(withCertificate).endsWith(" 503");
            assertThat(node.get("proxied.example.org/address", "--interface", "127.0.0.5"))
                    .isEqualTo("127.0.0.5 200");
            assertThat(node.get("mine.example.org/x")).endsWith(" 503");
            assertThat(warnings).contains("clients.example.org.https.options", "mine.example.org");
        }
    }

    /** All that comes back to who says that from that address. */
    private static String exchange(String from, int port, String words) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port, InetAddress.ofLiteral(from), 0)) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(words.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (SocketException reset) {
            return "";
        }
    }

    @Test
    void tcpServicesShareAPortByTheirNamesInTls() throws IOException {
        assumeFalse(isTraefik(), "tcp services are HAProxy's");
        assertThat(node.get("through.example.org:" + PORTS.get("shared"))).isEqualTo("tls / 200");
        assertThat(node.get("other.example.org:" + PORTS.get("shared") + "/address", "--interface", "127.0.0.5"))
                .isEqualTo("127.0.0.5 200");
        assertThat(node.get("any.example.org:" + PORTS.get("alone"))).isEqualTo("a / 200");
        // It ends by its timeout.
        assertThat(exchange("127.0.0.1", PORTS.get("shared"), "")).isEqualTo("220 hello\n");
    }

    @Test
    void theProxyProtocolIsBelievedOfNamedAddressesAlone() throws IOException {
        assumeFalse(isTraefik(), "it is a setting of Traefik's entry point");
        String relayed =
                "PROXY TCP4 192.0.2.9 192.0.2.1 4000 80\r\nGET /address HTTP/1.0\r\nHost: office.example.org\r\n\r\n";
        assertThat(exchange("127.0.0.7", PORTS.get("relayed"), relayed)).endsWith("192.0.2.9");
        assertThat(exchange("127.0.0.8", PORTS.get("relayed"), relayed)).isEmpty();
        assertThat(exchange("127.0.0.7", node.plain, relayed)).contains(" 200 OK");
        assertThat(exchange("127.0.0.8", node.plain, relayed)).doesNotContain(" 200 OK");
    }

    private static String chat() {
        return node.get("chat.example.org/", "-b", "cookies", "-c", "cookies");
    }

    /** The last one: it changes the files. */
    @Test
    @Order(Integer.MAX_VALUE)
    void sessionsStreamsAndWebSocketsOutliveAReloadAndAClientHisServer() throws Exception {
        String first = chat();
        String server = first.split(" ")[0];
        assertThat(Stream.generate(SitesIT::chat).limit(6)).containsOnly(first);
        if (node.hasCommonCookies()) {
            assertThat(Files.readString(node.sidecar.directory().resolve("cookies")))
                    .as("the same on each edge")
                    .contains(HexFormat.of()
                            .formatHex(
                                    MessageDigest.getInstance("SHA-256")
                                            .digest(("http://127.0.0.1:" + PORTS.get(server))
                                                    .getBytes(StandardCharsets.US_ASCII)),
                                    0,
                                    8));
        }
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            CompletableFuture<String> echo = new CompletableFuture<>();
            WebSocket socket = client.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://localhost:" + node.plain), new WebSocket.Listener() {
                        @Override
                        public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
                            echo.complete(text.toString());
                            return null;
                        }
                    })
                    .get(20, TimeUnit.SECONDS);
            Iterator<String> events = client.send(
                            HttpRequest.newBuilder(URI.create("http://localhost:" + node.plain + "/events"))
                                    .header("Accept-Encoding", "gzip")
                                    .timeout(Sidecar.TIMEOUT)
                                    .build(),
                            HttpResponse.BodyHandlers.ofLines())
                    .body()
                    .iterator();
            await().atMost(Sidecar.TIMEOUT).until(events::next, "first"::equals);

            node.sidecar
                    .write("missing", "ann:" + SECRET)
                    .services(services + "      - node1:" + backends.start("local") + "\n");
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> node.get("locked.example.org/", "-u", "ann:secret"), "a / 200"::equals);
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> node.get("chat.example.org/{,,}"), "local / 200".repeat(3)::equals);

            assertThat(Stream.generate(SitesIT::chat).limit(6)).containsOnly(first);
            socket.sendText("still here", true);
            assertThat(echo.get(20, TimeUnit.SECONDS)).isEqualTo("still here");
            backends.publish("second");
            await().atMost(Sidecar.TIMEOUT).until(events::next, "second"::equals);
        } finally {
            client.shutdownNow();
        }
        assertThat(node.sidecar.events())
                .noneMatch(event -> event.path("event")
                        .asText()
                        .matches(".*(rejected|refused|fault|not_added|router_shared|unknown.*)"));

        backends.stop(server);
        await().atMost(Sidecar.TIMEOUT).until(SitesIT::chat, "local / 200"::equals);
    }
}
