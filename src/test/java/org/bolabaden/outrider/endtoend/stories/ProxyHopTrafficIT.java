package org.bolabaden.outrider.endtoend.stories;

import static io.grpc.MethodDescriptor.MethodType.BIDI_STREAMING;
import static io.grpc.MethodDescriptor.MethodType.UNARY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Connection;
import org.bolabaden.outrider.endtoend.rig.Curl;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.GrpcCall;
import org.bolabaden.outrider.endtoend.rig.GrpcEcho;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.StreamApplication;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every kind of traffic passes the PROXY hop with the client's own address, and only Traefik can use HAProxy's
 * listener.
 */
@Tag("long")
class ProxyHopTrafficIT {
    private static final String STRANGER = Source.STRANGER.address();

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode owner;
    private static FleetNode other;
    private static GrpcEcho grpc;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 2).withProxyHop();
        owner = fleet.node(1);
        other = fleet.node(2);
        grpc = new GrpcEcho(fleet, owner);
        owner.serve(StreamApplication.PORT, new StreamApplication());
        Sites.publish(owner, "shop");
        Sites.publish(owner, "stream", "tls: {}", Sites.serviceAt(StreamApplication.PORT));
        Sites.publish(owner, "grpc", "tls: {}", Sites.serviceAt(GrpcEcho.PORT).replace("http:", "h2c:"));
        fleet.start();
        Reports.awaitClientsAddress(fleet, other, Sites.url("shop"));
        Reports.awaitClientsAddress(fleet, other, Sites.url("stream"));
        Sites.awaitHeard(fleet, owner, other);
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            grpc.close();
            fleet.close();
        }
    }

    @Nested
    class GrpcAtItsOwnNode extends GrpcBehaviour {
        GrpcAtItsOwnNode() {
            super(grpc, owner);
        }
    }

    @Nested
    class GrpcThroughAnotherNode extends GrpcBehaviour {
        GrpcThroughAnotherNode() {
            super(grpc, other);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo first", "hold unread"})
    void aGrpcStreamThatOneSideDoesNotReadHoldsUpNoOtherCallAndNoLaterOne(String first) throws Exception {
        // That is more than the windows and sockets on the way hold.
        String[] flood =
                Collections.nCopies(32, "echo " + "x".repeat(1_000_000)).toArray(String[]::new);
        GrpcCall unread = grpc.call(other, BIDI_STREAMING).send(first).send(flood);
        try {
            // Nothing tells when the buffers on the way are full.
            Thread.sleep(Duration.ofSeconds(2));

            assertThat(grpc.call(other, UNARY).send("echo one").finish().next(2))
                    .startsWith("one");
        } finally {
            unread.cancel();
        }

        // The kept connections take turns, and the cancelled call's may be among them.
        for (int later = 0; later < 6; later++) {
            assertThat(grpc.call(other, UNARY).send("echo two").finish().next(2))
                    .startsWith("two");
        }
    }

    @Test
    void aWebSocketIsOpenedAndCarriesFrames() throws IOException {
        ClientRequest handshake = upgradeTo("websocket")
                .with("Sec-WebSocket-Version", "13")
                .with("Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ==");

        ClientResponse response = assertEchoes(handshake, HexFormat.of().parseHex("818537fa213d7f9f4d5158"));

        assertThat(response.headers()).containsEntry("sec-websocket-accept", "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
    }

    @Test
    void anUpgradeToAnotherProtocolWorks() throws IOException {
        assertEchoes(upgradeTo("mesh-control-protocol").by("POST"), new byte[] {0, 1, 2, -1, '\r', '\n'});
    }

    private static ClientRequest upgradeTo(String protocol) {
        return ClientRequest.of(Sites.url("stream"))
                .with("Connection", "Upgrade")
                .with("Upgrade", protocol);
    }

    private static ClientResponse assertEchoes(ClientRequest upgrade, byte[] bytes) throws IOException {
        try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(Fleet.CLIENTS));
                Connection connection = new Connection(sockets, STRANGER, other.publicAddress(), upgrade)) {
            ClientResponse response = connection.exchange(upgrade);
            assertThat(response.status()).as(response.body()).isEqualTo(101);
            assertThat(response.headers()).containsEntry("seen-visitor", STRANGER);
            assertThat(connection.exchange(bytes)).isEqualTo(bytes);
            assertThat(connection.exchange(bytes)).isEqualTo(bytes);
            return response;
        }
    }

    @ParameterizedTest
    @CsvSource({"--http2, Expect:", "--http1.1, Expect: 100-continue", "--http1.1, Transfer-Encoding: chunked"})
    void anUploadOf24MegabytesArrivesWhole(String version, String header) throws IOException {
        byte[] random = new byte[18_000_000];
        new Random(1).nextBytes(random);
        String text = Base64.getEncoder().encodeToString(random);
        Path file = Files.writeString(directory.resolve("upload"), text);

        ClientResponse response =
                Curl.ask(fleet, other.publicAddress(), "stream", version, "-H", header, "--data-binary", "@" + file);

        assertThat(response.seen("digest")).as(response.toString()).isEqualTo(StreamApplication.digest(text));
    }

    @Test
    void aClientByIpv6IsSeenWithHisAddress() {
        fleet.network().ip(Fleet.CLIENTS, "addr add 2001:db8::99/64 dev eth0 nodad");
        fleet.network().ip(other.name(), "addr add 2001:db8::12/64 dev eth0 nodad");

        ClientResponse response = Curl.ask(fleet, "[2001:db8::12]", "shop");

        assertThat(response.seen("x-forwarded-for")).as(response.toString()).isEqualTo("2001:db8::99");
    }

    @Test
    void twentyClientsAtOnceNeverGetAnothersAddress() throws IOException {
        List<String> addresses = IntStream.range(100, 120)
                .mapToObj(number -> Fleet.PUBLIC + number)
                .toList();
        addresses.forEach(address -> fleet.network().address(Fleet.CLIENTS, address));
        try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(Fleet.CLIENTS));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Set<String>>> seen = addresses.stream()
                    .map(address ->
                            CompletableFuture.supplyAsync(() -> seenAs(new FleetClient(sockets, address)), threads))
                    .toList();

            assertThat(seen.stream().map(CompletableFuture::join).toList())
                    .isEqualTo(addresses.stream().map(Set::of).toList());
        }
    }

    private static Set<String> seenAs(FleetClient client) {
        try (client) {
            return Stream.generate(() -> client.ask(other, Sites.url("shop")))
                    .limit(50)
                    .map(response -> response.status() == 200 ? response.seen("x-forwarded-for") : response.toString())
                    .collect(Collectors.toSet());
        }
    }

    @Test
    void theListenerRefusesALocalProgramThatHasNoKey() {
        ClientResponse passed = fleet.client(Source.STRANGER).ask(other, Sites.url("shop"));
        ClientRequest request = ClientRequest.of("http://shop.example.org:9444/")
                .with("Host", "shop.example.org")
                .with("X-Forwarded-For", Source.LAN.address());
        // An application must not learn the key from the headers that it gets.
        for (String header : passed.body()
                .lines()
                .filter(line -> line.startsWith("x-outrider-"))
                .toList()) {
            request = request.with(header.split("=", 2)[0], header.split("=", 2)[1]);
        }

        try (FleetClient local = other.client("127.0.0.1")) {
            assertThat(local.askAt("127.0.0.1", request).status()).isEqualTo(403);
        }
        assertThat(fleet.client(Source.LAN).ask(other, request).status())
                .as("from another host")
                .isZero();
    }
}
