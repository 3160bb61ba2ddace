package org.bolabaden.outrider.features.outputs.render;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.OneAtATimeRelay;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.features.outputs.render.model.OneAtATimeModel;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rendered hop in each HAProxy. The test asks as Traefik does, and each owner answers with the status that a header
 * names for it.
 */
@Tag("slow")
class HopInHaproxyTest {
    private static final String KEY = "0123456789abcdef";
    private static final String NODE = "outrider:hop:node";
    private static final String POOL = "outrider:hop:pool";
    private static final String STICKY = "outrider:hop:sticky";
    private static final String CLIENT = "203.0.113.200";
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final Map<String, Integer> PORTS = Map.of("alder", FreePorts.next(), "birch", FreePorts.next());
    private static final Map<String, String> RELAYS = Map.of("alder", "127.64.0.1", "birch", "127.64.0.2");

    @AutoClose
    private static HaproxyProcess owners;

    @TempDir
    Path directory;

    private final int port = FreePorts.next();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeAll
    static void startOwners() {
        HaproxyProcess.Builder builder = HaproxyProcess.of(HaproxyVersion.V2_6);
        PORTS.forEach((name, at) -> {
            List<String> lines = new ArrayList<>(List.of("mode http", "bind 127.0.0.1:" + at + " accept-proxy"));
            for (int status : List.of(500, 502, 503, 504)) {
                lines.add("http-request return status %1$d if { req.hdr(%2$s) %1$d }".formatted(status, name));
            }
            lines.add("http-request return content-type text/plain string " + name
                    + " hdr visitor %[src] hdr link %[fc_src_port]"
                    + " hdr chain %[req.fhdr(x-forwarded-for)] hdr site %[req.fhdr(x-outrider-for)]");
            builder.section("frontend " + name, lines);
        });
        owners = builder.start();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    @EachHaproxy
    void onlyASafeRequestIsRepeatedAtTheCopyAfterAGatewayError(HaproxyVersion version) throws Exception {
        start(version, PORTS.get("alder"));

        for (String status : List.of("502", "503", "504")) {
            assertThat(statuses("GET", status)).containsOnly("200");
            assertThat(statuses("OPTIONS", status)).containsOnly("200");
            assertThat(statuses("POST", status)).containsOnly("200", status);
        }
        assertThat(statuses("GET", "500")).containsOnly("200", "500");
    }

    @EachHaproxy
    void theSourceIsTheAddressThatTraefikAppendedWhateverStandsBeforeIt(HaproxyVersion version) throws Exception {
        start(version, PORTS.get("alder"));

        for (String sent : List.of("10.8.0.50", "10.8.0.50 \"", "10.8.0.50 \", 203.0.113.9", "\"", "\"a\\", "a,,b")) {
            for (String appended : List.of(CLIENT, "2001:db8::7")) {
                HttpMessage response = ask(connect(), "GET", NODE, Map.of("X-Forwarded-For", sent + ", " + appended));

                assertThat(response.header("visitor")).as(sent).isEqualTo(appended);
                assertThat(response.header("chain")).isEqualTo(sent);
            }
        }
        assertThat(ask(connect(), "GET", NODE, Map.of()).header("chain")).isEmpty();
    }

    @EachHaproxy
    void theHostEndsAtItsColonAsItDoesForTraefik(HaproxyVersion version) throws Exception {
        start(version, PORTS.get("alder"));

        HttpMessage response = ask(connect(), "GET", NODE, Map.of("Host", "shop.test:1,other.test"));

        assertThat(response)
                .satisfiesAnyOf(
                        passed -> assertThat(passed.header("site")).isEqualTo("shop.test"),
                        refused -> assertThat(refused.firstLine()).contains(" 400 "));
    }

    private List<String> statuses(String method, String ofAlder) throws IOException {
        List<String> all = new ArrayList<>();
        for (int request = 0; request < 4; request++) {
            all.add(ask(connect(), method, POOL, Map.of("alder", ofAlder))
                    .firstLine()
                    .split(" ", 3)[1]);
        }
        return all;
    }

    @EachHaproxy
    void aConnectionToAnOldWorkerLeadsWhereTheCurrentFileSays(HaproxyVersion version) throws Exception {
        HaproxyProcess haproxy = start(version, PORTS.get("alder"));
        Socket kept = connect();
        Socket witness = connect();
        assertThat(ask(kept, "GET", NODE, Map.of()).body()).isEqualTo("alder");

        haproxy.configure(rendered(PORTS.get("birch")));
        ask(witness, "GET", NODE, Map.of());
        haproxy.reload();
        await("the old worker stops")
                .until(() ->
                        ask(witness, "GET", NODE, Map.of()).header("Connection").equals("close"));

        HttpMessage response = ask(kept, "POST", NODE, Map.of());
        assertThat(response.body()).isEqualTo("birch");
        assertThat(response.header("visitor")).isEqualTo(CLIENT);
    }

    @EachHaproxy
    void aClientLeavesThisNodeOnlyByACookieAndReturnsIfThatCopyIsDead(HaproxyVersion version) throws Exception {
        start(version, PORTS.get("alder"));

        for (Map<String, String> headers : List.of(
                Map.<String, String>of(),
                Map.of("Cookie", "seat=elm"),
                Map.of("Cookie", "seat=birch", "birch", "502"))) {
            HttpMessage response = ask(connect(), "GET", STICKY, headers);
            assertThat(response.body()).isEqualTo("alder");
            assertThat(response.header("Set-Cookie")).startsWith("seat=alder;");
        }
        assertThat(ask(connect(), "GET", STICKY, Map.of("Cookie", "seat=birch")).body())
                .isEqualTo("birch");
        assertThat(ask(connect(), "GET", STICKY, Map.of("Cookie", "seat=birch", "birch", "503"))
                        .firstLine())
                .as("a busy application keeps its visitor")
                .contains("503");
    }

    @EachHaproxy
    void aCrowdOfAThirdOfMaxconnLeavesAnEarlierClientTheConnection(HaproxyVersion version) throws Exception {
        start(version, PORTS.get("alder"));
        Socket early = connect();
        String link = ask(early, "GET", NODE, Map.of()).header("link");

        for (int client = 0; client < 100; client++) {
            ask(connect(), "GET", NODE, Map.of("X-Forwarded-For", "203.0.113." + client));
        }

        assertThat(ask(early, "GET", NODE, Map.of()).header("link"))
                .isNotEmpty()
                .isEqualTo(link);
    }

    @EachHaproxy
    void aStreamedEventDoesNotWaitForMore(HaproxyVersion version) throws Exception {
        ServerSocket owner = closedLater(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        owner.setSoTimeout(TIMEOUT_MILLIS);
        start(version, owner.getLocalPort());
        Socket client = connect();
        send(client, "GET", NODE, Map.of());
        Socket stream = closedLater(owner.accept());
        stream.setTcpNoDelay(true);
        readUpTo(lines(stream), "GET /");
        stream.getOutputStream().write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n".getBytes(US_ASCII));
        BufferedReader response = lines(client);
        readUpTo(response, "200");

        List<Duration> delays = new ArrayList<>();
        for (int event = 0; event < 21; event++) {
            long sent = System.nanoTime();
            stream.getOutputStream().write("6\r\nevent\n\r\n".getBytes(US_ASCII));
            readUpTo(response, "event");
            delays.add(Duration.ofNanos(System.nanoTime() - sent));
        }

        Collections.sort(delays);
        assertThat(delays.get(10)).as("the kernel holds a piece for 200 ms").isLessThan(Duration.ofMillis(190));
    }

    @EachHaproxy
    void relaysAndWebSocketsLeadToTheNodeThatTraefikHasChosen(HaproxyVersion version) throws Exception {
        start(version, FreePorts.next());
        String request = "GET / HTTP/1.1\r\nHost: db\r\nConnection: close\r\n";

        for (String node : List.of("birch", "birch", "alder", "alder")) {
            assertThat(answerAt(RELAYS.get(node), "PROXY TCP4 " + CLIENT + " 10.8.0.1 5000 443\r\n" + request))
                    .contains("visitor: " + (node.equals("alder") ? OneAtATimeRelay.RETURNED : CLIENT))
                    .endsWith(node);
            String upgrade =
                    "Connection: Upgrade\r\nUpgrade: WebSocket\r\nSec-WebSocket-Key: b3V0cmlkZXIncyBub25jZQ==\r\nX-Forwarded-For: %s\r\nX-Outrider-To: %s/%s:%s:http/%s\r\n";
            assertThat(answerAt("127.0.0.1", request + upgrade.formatted(CLIENT, KEY, NODE, node, POOL)))
                    .endsWith(node);
        }
    }

    private String answerAt(String address, String head) throws IOException {
        try (Socket socket = new Socket(address, port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write((head + "\r\n").getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    private static BufferedReader lines(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    private static void readUpTo(BufferedReader reader, String text) {
        assertThat(reader.lines().anyMatch(line -> line.contains(text)))
                .as(text)
                .isTrue();
    }

    private HaproxyProcess start(HaproxyVersion version, int portOfNode) throws Exception {
        return closedLater(HaproxyProcess.of(version)
                .masterWorker()
                .section(rendered(portOfNode), List.of())
                .start());
    }

    private String rendered(int portOfNode) throws Exception {
        List<HopModel.Server> copies = List.of(server("alder", 1), server("birch", 1));
        HopModel hop = new HopModel(
                "127.0.0.1:" + port,
                KEY,
                "",
                "",
                "",
                "",
                List.of("10.8.0.1"),
                List.of(backend(NODE, "", List.of(new HopModel.Server("owner", "127.0.0.1:" + portOfNode, "", "", 1)))),
                List.of(backend(POOL, "", copies)),
                List.of(backend(STICKY, "seat", List.of(server("alder", 1), server("birch", 0)))),
                List.of(backend("outrider:hop:share", "", copies)),
                copies,
                turns(copies),
                List.of());
        return RenderedHop.of(hop, directory);
    }

    /** This node is alder. */
    private OneAtATimeModel turns(List<HopModel.Server> copies) {
        List<OneAtATimeModel.Link> links = copies.stream()
                .map(copy -> new OneAtATimeModel.Link(
                        copy.name(), copy.name().equals("alder"), RELAYS.get(copy.name()) + ":" + port, copy.address()))
                .toList();
        return new OneAtATimeModel(
                "alder",
                List.of(),
                List.of(backend(POOL + ":websockets", "", copies)),
                List.of(new OneAtATimeModel.Passed("outrider:hop:passed:db", links)));
    }

    private static HopModel.Server server(String name, int weight) {
        return new HopModel.Server(name, "127.0.0.1:" + PORTS.get(name), name, name, weight);
    }

    private static HopModel.Backend backend(String name, String cookie, List<HopModel.Server> servers) {
        return new HopModel.Backend(name, false, false, "roundrobin", cookie, TIMEOUT_MILLIS, servers);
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

    private static void send(Socket socket, String method, String backend, Map<String, String> more)
            throws IOException {
        Map<String, String> headers = new HashMap<>(Map.of(
                "Host",
                "shop.test",
                "X-Forwarded-For",
                CLIENT,
                HopBackendNames.HEADER,
                HopBackendNames.request(KEY, NODE, backend)));
        headers.putAll(more);
        new HttpMessage(method + " / HTTP/1.1", headers, "").writeTo(socket.getOutputStream());
    }

    private static HttpMessage ask(Socket socket, String method, String backend, Map<String, String> more)
            throws IOException {
        send(socket, method, backend, more);
        return HttpMessage.readFrom(socket.getInputStream(), false);
    }
}
