package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** With the installer's defaults, the node without the container answers as the container's node does. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class InstalledHopsIT {
    private static final String SHOP = Sites.url("shop");
    private static final String LEDGER = Sites.url("ledger");
    private static final String STRANGER = Source.STRANGER.address();

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode owner;
    private static FleetNode other;

    @BeforeAll
    static void start() throws IOException {
        fleet = Fleet.installed(directory, 2);
        owner = fleet.node(1);
        other = fleet.node(2);
        owner.docker().run("shop", rule("shop", "Host(`shop.example.org`)"));
        runLedger(owner);
        fleet.start();
        Reports.awaitClientsAddress(fleet, other, SHOP);
        Reports.awaitClientsAddress(fleet, other, LEDGER);
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static String rule(String router, String rule) {
        return "traefik.http.routers." + router + ".rule=" + rule;
    }

    private static void runLedger(FleetNode node) {
        node.docker()
                .run(
                        "ledger",
                        rule("ledger", "Host(`ledger.example.org`)"),
                        "traefik.http.middlewares.one.headers.customRequestHeaders.X-Outrider-Copies=one-at-a-time",
                        "traefik.http.routers.ledger.middlewares=one");
    }

    private static FleetClient stranger() {
        return fleet.client(Source.STRANGER);
    }

    @Test
    void aRouterForPlainHttpIsServedAndAllElseIsRedirected() {
        owner.docker()
                .run(
                        "feed",
                        rule("feed", "Host(`shop.example.org`) && PathPrefix(`/feed`)"),
                        "traefik.http.routers.feed.entrypoints=web");
        owner.docker()
                .run(
                        "both",
                        rule("both", "Host(`both.example.org`)"),
                        "traefik.http.routers.both.entrypoints=web,websecure",
                        "traefik.http.routers.both.priority=2");

        Reports.awaitClientsAddress(fleet, other, "http://shop.example.org/feed");
        Reports.awaitClientsAddress(fleet, other, "http://both.example.org/");

        for (String rest : List.of("shop.example.org/cart", "www.unknown.example.org/")) {
            assertThat(stranger().ask(other, "http://" + rest).headers()).containsEntry("location", "https://" + rest);
        }
    }

    @Test
    void anotherNodeTellsTheErrorsInLabelsAndTheStepAtWhichTheyFail() {
        String blog = rule("blog", "Host(`blog.example.org`)");
        String wiki = rule("wiki", "Host(`wiki.example.org`)");
        owner.docker().run("blog", blog, "traefik.http.routers.blog.entrypoints=https");
        owner.docker().run("wiki", wiki, "traefik.http.services.wiki.loadbalancer.server.port=1");

        Reports.eventually(
                () -> assertThat(Reports.overview(other).path("causes").toString())
                        .contains("blog.example.org has a router that Traefik refuses", "where no program listens"));

        Pki.Programs.Ended refused = other.outrider().run("explain", "blog.example.org");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.text())
                .contains("✕ router there", "entryPoint \"https\" doesn't exist")
                .contains("→ This Traefik has the entry points metrics, web, websecure. Set the label"
                        + " 'traefik.http.routers.blog.entrypoints=websecure'.");
        assertThat(other.outrider().run("explain", "wiki.example.org").text())
                .contains("✓ certificate", "✓ hop", "✓ router there", "✕ container")
                .contains("'traefik.http.services.wiki.loadbalancer.server.port=" + EchoApplication.PORT + "'");

        owner.docker().run("blog", blog, "traefik.http.routers.blog.entrypoints=websecure");
        owner.docker().run("wiki", wiki, "traefik.http.services.wiki.loadbalancer.server.port=" + EchoApplication.PORT);

        Reports.eventually(
                () -> assertThat(Reports.overview(other).path("causes").toString())
                        .doesNotContain("blog.example.org", "wiki.example.org"));
        Reports.eventually(() -> assertThat(
                        other.outrider().run("explain", "blog.example.org").text())
                .contains("✓ router here", "by the PROXY hop", "✓ container")
                .doesNotContain("✕"));
    }

    @Test
    void aContainerWhoseAddressAnswersNothingGetsTheStatusThatIsRetriedBeforeAClientGivesUp() {
        Commands.iptables(fleet, owner, "-I OUTPUT -p tcp --dport 2 -j DROP");
        owner.docker()
                .run(
                        "silent",
                        rule("silent", "Host(`silent.example.org`)"),
                        "traefik.http.services.silent.loadbalancer.server.port=2");

        stranger().awaitStatus(504, owner, Sites.url("silent"));
    }

    @Test
    void rawBytesInAQueryArriveAsAtTheOwner() {
        for (String query : List.of("?q=grün", "?q=a#b", "?q={\"a\":[1|2]}^`")) {
            ClientResponse atOwner = stranger().ask(owner, SHOP + query);

            assertThat(atOwner.status()).as(query).isEqualTo(200);
            assertThat(stranger().ask(other, SHOP + query).seen("path")).isEqualTo(atOwner.seen("path"));
        }
    }

    @Test
    void returningClientsKeepTheirConnectionsBetweenTheNodes() throws IOException {
        List<String> addresses = IntStream.range(100, 110)
                .mapToObj(number -> Fleet.PUBLIC + number)
                .toList();
        addresses.forEach(address -> fleet.network().address(Fleet.CLIENTS, address));
        try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(Fleet.CLIENTS))) {
            List<FleetClient> clients = addresses.stream()
                    .map(address -> new FleetClient(sockets, address))
                    .toList();
            long before = connectionsToOwner();

            for (int round = 0; round < 20; round++) {
                clients.forEach(
                        client -> assertThat(client.ask(other, SHOP).status()).isEqualTo(200));
            }

            clients.forEach(FleetClient::close);
            assertThat(connectionsToOwner() - before).isBetween(10L, 50L);
        }
    }

    /** The number of connections that the other node's HAProxy has opened to the owner for HTTPS. */
    private static long connectionsToOwner() {
        try (FleetClient local = other.client("127.0.0.1")) {
            return local.askAt("127.0.0.1", ClientRequest.of("http://localhost:8404/metrics?scope=backend"))
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("haproxy_backend_connection_attempts_total{"))
                    .filter(line -> line.contains("outrider:hop:node:" + owner.name() + ":https\""))
                    .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    @Test
    void traefiksApiAnswersALocalUserOnlyWithTheKeyFromTheClosedDirectory() throws IOException {
        String key = Files.readString(other.dynamic().resolve("bolabaden-api.yaml"))
                .replaceFirst("(?s).*(Bearer [0-9a-f]{48}).*", "$1");
        try (FleetClient local = other.client("127.0.0.1")) {
            for (String path :
                    List.of("rawdata", "http/middlewares", "http/routers", "support-dump", "version/../rawdata")) {
                assertThat(local.askAt("127.0.0.1", ClientRequest.of("http://localhost:8082/api/" + path))
                                .status())
                        .as(path)
                        .isEqualTo(404);
            }
            ClientRequest withKey =
                    ClientRequest.of("http://localhost:8082/api/rawdata").with("Authorization", key);

            assertThat(local.askAt("127.0.0.1", withKey).body()).contains("X-Outrider-To");
        }
        assertThat(other.outrider().log()
                        + other.outrider().run("discovered").text()
                        + other.outrider().run("lint").text())
                .doesNotContain(key.substring("Bearer ".length()));
    }

    @Test
    void aClientsOwnHopHeadersChangeNothingAndNeverReachTheCopyThatStandsBy() {
        runLedger(other);
        Reports.eventually(() -> assertThat(
                        other.outrider().run("explain", "ledger.example.org").text())
                .contains("stands by"));
        Reports.eventually(
                () -> assertThat(stranger().ask(other, LEDGER).seen("node")).isEqualTo(owner.name()));
        ClientResponse echoed = stranger().ask(other, LEDGER);
        assertThat(echoed.body()).contains("x-outrider-hop=1").doesNotContain("proxy-authenticate");

        for (Source source : Source.values()) {
            for (ClientRequest request : withHopHeaders(LEDGER)) {
                assertThat(fleet.client(source).ask(other, request).seen("node"))
                        .as(source + " " + request)
                        .isEqualTo(owner.name());
            }
            for (ClientRequest request : withHopHeaders(SHOP)) {
                assertThat(fleet.client(source).ask(other, request).container())
                        .as(source + " " + request)
                        .isEqualTo("shop");
            }
        }
        ClientRequest asNode = ClientRequest.of(LEDGER)
                .with("X-Outrider-Hop", "2")
                .with("Proxy-Authenticate", "Outrider " + "0".repeat(32));
        Reports.eventually(
                () -> assertThat(stranger().ask(other, asNode).status()).isEqualTo(418));
    }

    private static List<ClientRequest> withHopHeaders(String url) {
        ClientRequest plain = ClientRequest.of(url);
        return Stream.of("1", "2")
                .map(hops -> plain.with("X-Outrider-Hop", hops))
                .flatMap(request -> Stream.of(
                        request,
                        request.with("X-Outrider-For", plain.host())
                                .with("X-Outrider-List", "node")
                                .with("X-Outrider-Node", "0123456789ab")))
                .toList();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void withoutHaproxyTheApplicationStillGetsTheStrangersAddress() {
        other.haproxy().kill();
        Reports.awaitHop(other, owner, "headers");

        ClientResponse response = stranger()
                .awaitStatus(200, other, ClientRequest.of(SHOP).with("X-Forwarded-For", Source.LAN.address()));

        assertThat(Map.of("for", response.seen("x-forwarded-for"), "real", response.seen("x-real-ip")))
                .isEqualTo(Map.of("for", STRANGER + ", " + other.privateAddress(), "real", STRANGER));
    }
}
