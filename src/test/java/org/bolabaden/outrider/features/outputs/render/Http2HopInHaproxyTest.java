package org.bolabaden.outrider.features.outputs.render;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.features.outputs.render.model.OneAtATimeModel;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rendered hop to an owner that speaks HTTP/2 by TLS, in each HAProxy. The test asks as Traefik does, always for
 * one client.
 */
@Tag("slow")
class Http2HopInHaproxyTest {
    private static final String KEY = "0123456789abcdef";
    private static final String NODE = "outrider:hop:node";
    private static final String POOL = "outrider:hop:pool";
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int OWNERS_PORT = FreePorts.next();
    private static final Map<String, String> GRPC = Map.of("TE", "trailers", "Content-Type", "application/grpc");

    @TempDir
    static Path directory;

    private static Pki pki;
    private static ServerSocket downloads;
    private static HaproxyProcess owner;

    private final int port = FreePorts.next();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeAll
    static void startOwner() throws IOException {
        pki = new Pki(directory.resolve("pki"));
        Pki.Issued issued = pki.issue("owner", "DNS:shop.test");
        Path both = Files.writeString(
                directory.resolve("both.pem"), Files.readString(issued.certificate()) + Files.readString(issued.key()));
        downloads = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        downloads.setSoTimeout(TIMEOUT_MILLIS);
        owner = HaproxyProcess.of(HaproxyVersion.V2_6)
                .section(
                        "listen owner",
                        List.of(
                                "mode http",
                                "option http-no-delay",
                                "timeout client 5m",
                                "timeout server 5m",
                                "bind 127.0.0.1:" + OWNERS_PORT + " accept-proxy ssl crt " + both + " alpn h2",
                                "http-request return content-type application/grpc+proto string hello"
                                        + " hdr link %[fc_src_port] if { path / } { req.hdr(te) trailers }",
                                "http-request return content-type text/plain string hello"
                                        + " hdr link %[fc_src_port] unless { path /large }",
                                "server downloads 127.0.0.1:" + downloads.getLocalPort()))
                .start();
    }

    @AfterAll
    static void stopOwner() throws IOException {
        owner.close();
        downloads.close();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    @EachHaproxy
    void aPausedDownloadHoldsUpNoOtherRequest(HaproxyVersion version) throws Exception {
        start(version);

        for (Map<String, String> kind : List.of(Map.<String, String>of(), GRPC)) {
            Socket reader = connect();
            Socket other = connect();
            ask(reader, kind);
            send(reader, "/large", kind);
            sendUntilNothingIsTaken(accept());

            assertThat(ask(other, kind).body()).isEqualTo("hello");
            assertThat(ask(other, kind).body()).isEqualTo("hello");
        }
    }

    @EachHaproxy
    void aGrpcAnswerComesInChunksSoThatTrailersCanFollowAndItsConnectionIsKept(HaproxyVersion version)
            throws Exception {
        start(version);
        Socket client = connect();

        HttpMessage first = ask(client, GRPC);

        assertThat(first.header("Transfer-Encoding")).isEqualTo("chunked");
        assertThat(ask(client, GRPC).header("link")).isNotEmpty().isEqualTo(first.header("link"));
        assertThat(ask(client, Map.of()).header("Content-Length")).isEqualTo("5");
    }

    @EachHaproxy
    void aGrpcStreamAndAWebSocketFlowInBothDirections(HaproxyVersion version) throws Exception {
        start(version);
        String grpc = "Content-Type: application/grpc\r\nTransfer-Encoding: chunked";
        String upgrade = "Connection: upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="
                + "\r\nSec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=";

        assertDialogue("POST", grpc, 200);
        assertDialogue("GET", upgrade, 101);
    }

    @EachHaproxy
    void aPoolRepeatsARequestAfterAGatewayError(HaproxyVersion version) throws Exception {
        start(version);
        Socket client = connect();

        send(client, "/large", Map.of(HopBackendNames.HEADER, HopBackendNames.request(KEY, NODE, POOL)));
        for (int status : List.of(502, 200)) {
            Socket server = accept();
            readUpTo(server, "\r\n\r\n");
            HttpMessage.answer(status, Map.of("Connection", "close"), "" + status)
                    .writeTo(server.getOutputStream());
        }

        assertThat(HttpMessage.readFrom(client.getInputStream(), false).body()).isEqualTo("200");
    }

    private void assertDialogue(String method, String headers, int status) throws IOException {
        Socket client = connect();
        write(
                client,
                "%s /large HTTP/1.1\r\nHost: shop.test\r\nX-Forwarded-For: 203.0.113.200\r\n%s: %s\r\n%s\r\n\r\n"
                        .formatted(method, HopBackendNames.HEADER, HopBackendNames.request(KEY, NODE, NODE), headers));
        Socket server = accept();
        readUpTo(server, "\r\n\r\n");
        write(server, "HTTP/1.1 %d OK\r\n%s\r\n\r\n".formatted(status, headers));
        readUpTo(client, "\r\n\r\n");
        for (int turn = 0; turn < 5; turn++) {
            write(client, "4\r\nping\r\n");
            readUpTo(server, "ping");
            write(server, "4\r\npong\r\n");
            readUpTo(client, "pong");
        }
    }

    private Socket accept() throws IOException {
        Socket socket = closedLater(downloads.accept());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
    }

    private static void readUpTo(Socket socket, String end) throws IOException {
        StringBuilder read = new StringBuilder();
        while (read.indexOf(end) < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the byte after %s", read).isNotNegative();
            read.append((char) next);
        }
    }

    private static void sendUntilNothingIsTaken(Socket download) {
        AtomicLong sent = new AtomicLong();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                download.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
                byte[] piece = new byte[65_536];
                while (!download.isClosed()) {
                    download.getOutputStream().write(piece);
                    sent.incrementAndGet();
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
        AtomicLong before = new AtomicLong();
        await("the buffers are full")
                .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> sent.get() > 0 && before.getAndSet(sent.get()) == sent.get());
    }

    private void start(HaproxyVersion version) throws Exception {
        HopModel.Server server = new HopModel.Server("owner", "127.0.0.1:" + OWNERS_PORT, "owner", "owner", 1);
        HopModel hop = new HopModel(
                "127.0.0.1:" + port,
                KEY,
                "",
                "",
                pki.ca().toString(),
                "",
                List.of("10.8.0.1"),
                List.of(new HopModel.Backend(NODE, true, true, "roundrobin", "", TIMEOUT_MILLIS, List.of(server))),
                List.of(),
                List.of(new HopModel.Backend(POOL, true, true, "roundrobin", "node", TIMEOUT_MILLIS, List.of(server))),
                List.of(),
                List.of(),
                OneAtATimeModel.NONE,
                List.of());
        closedLater(HaproxyProcess.of(version)
                .section(RenderedHop.of(hop, directory), List.of())
                .start());
    }

    private <T extends AutoCloseable> T closedLater(T one) {
        opened.add(one);
        return one;
    }

    private Socket connect() throws IOException {
        Socket socket = closedLater(new Socket(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private static void send(Socket socket, String path, Map<String, String> more) throws IOException {
        Map<String, String> headers = new HashMap<>(more);
        headers.putAll(Map.of("Host", "shop.test", "X-Forwarded-For", "203.0.113.200"));
        headers.putIfAbsent(HopBackendNames.HEADER, HopBackendNames.request(KEY, NODE, NODE));
        new HttpMessage("GET " + path + " HTTP/1.1", headers, "").writeTo(socket.getOutputStream());
    }

    private static HttpMessage ask(Socket socket, Map<String, String> more) throws IOException {
        send(socket, "/", more);
        return HttpMessage.readFrom(socket.getInputStream(), false);
    }
}
