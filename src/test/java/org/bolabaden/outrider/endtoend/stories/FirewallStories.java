package org.bolabaden.outrider.endtoend.stories;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.alder;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.birch;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.fleet;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.stranger;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.TlsContexts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * A container in alder's bridge network has alder's address at birch. The installer's rules keep it from speaking as a
 * node, and its token from reading the fleet's status.
 */
abstract class FirewallStories {
    private static final String BOX = "box";
    private static final String ADDRESS = "172.31.0.2";
    private static final String OFFICE = "192.168.77.5";
    private static final String TOOLS = "tools.example.org";
    private static final List<String> STATUS = List.of(
            "",
            "metrics",
            "api/v1/status",
            "api/v1/services",
            "api/v1/backends",
            "api/v1/plan",
            "api/v1/registry",
            "api/v1/discovered",
            "api/v1/events",
            "api/v1/drains",
            "api/v1/overview",
            "api/v1/local",
            "api/v1/local/registry");

    @AutoClose
    private static NamespaceSockets container;

    @BeforeAll
    static void start() throws IOException {
        alder.docker()
                .runSite(
                        "tools",
                        "traefik.http.routers.tools.middlewares=branch",
                        "traefik.http.middlewares.branch.ipallowlist.sourcerange=" + OFFICE);
        birch.docker().runSite("forum");
        bridgeAsDockerDoes();
    }

    private static void bridgeAsDockerDoes() throws IOException {
        Namespaces network = fleet.network().host(BOX, 60);
        network.ip(BOX, "link del eth0");
        network.ip(
                alder.name(),
                "link add br-box type veth peer name eth0 netns "
                        + network.file(BOX).getFileName());
        on(
                BOX,
                "ip addr add %s/24 dev eth0; ip link set eth0 up; ip route add default via 172.31.0.1"
                        .formatted(ADDRESS));
        on(alder.name(), """
                ip addr add 172.31.0.1/24 dev br-box; ip link set br-box up
                echo 1 >/proc/sys/net/ipv4/ip_forward
                iptables -t nat -A POSTROUTING -s 172.31.0.0/24 ! -o br-box -j MASQUERADE
                iptables -N DOCKER-USER; iptables -P FORWARD DROP; iptables -A FORWARD -j DOCKER-USER
                iptables -A FORWARD -i br-box -j ACCEPT
                iptables -A FORWARD -o br-box -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
                """);
        on(
                birch.name(),
                "ip link add br-default type bridge; ip link set br-default up; ip route replace 172.17.0.0/16 dev br-default");
        container = new NamespaceSockets(network.file(BOX));
    }

    private static void on(String host, String script) {
        Pki.Programs.Ended ended = Commands.on(fleet, host, List.of("sh", "-ec", script));
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    /** The first line of the response to the container, which claims the office's address in a PROXY line. */
    private static String claimAt(String address) throws IOException {
        try (Socket plain = container.client().socket()) {
            plain.connect(new InetSocketAddress(address, 443), 30_000);
            plain.setSoTimeout(30_000);
            plain.getOutputStream()
                    .write("PROXY TCP4 %s %s 40000 443\r\n"
                            .formatted(OFFICE, address)
                            .getBytes(US_ASCII));
            Socket secure = TlsContexts.WITHOUT_CERTIFICATE.createSocket(plain, TOOLS, 443, true);
            secure.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: %s\r\n\r\n".formatted(TOOLS).getBytes(US_ASCII));
            return new BufferedReader(new InputStreamReader(secure.getInputStream(), US_ASCII)).readLine();
        }
    }

    /** The client's address as birch's forum sees it, when the container claims the office's in a header. */
    private static String headerClaimAt(String address) {
        try (FleetClient inside = new FleetClient(container, ADDRESS)) {
            return inside.askAt(address, ClientRequest.of(Sites.url("forum")).with("X-Forwarded-For", OFFICE))
                    .seen("x-forwarded-for");
        }
    }

    @Test
    void theRulesEndTheContainersClaimAndNothingElse() throws IOException {
        stranger.awaitStatus(403, birch, Sites.url("tools"));
        Reports.awaitClientsAddress(fleet, alder, Sites.url("forum"));
        eventually(() -> assertThat(claimAt(birch.privateAddress())).contains(" 200"));
        assertThat(headerClaimAt(birch.privateAddress())).startsWith(OFFICE);

        fleet.nodes()
                .forEach(node ->
                        on(node.name(), "nft -f " + node.directory().resolve("etc/bolabaden/address-guard.nft")));

        assertThat(claimAt(birch.privateAddress())).contains(" 403");
        assertThat(headerClaimAt(birch.privateAddress())).isEqualTo("172.17.0.254");
        assertThat(claimAt(birch.publicAddress())).contains(" 403");
        assertThat(headerClaimAt(birch.publicAddress())).isEqualTo(alder.publicAddress());
        assertThat(claimAt(alder.privateAddress())).contains(" 403");
        try (FleetClient inside = new FleetClient(container, ADDRESS)) {
            ClientRequest forum = ClientRequest.of(Sites.url("forum"));
            assertThat(inside.askAt(birch.privateAddress(), forum).container()).isEqualTo("forum");
            assertThat(inside.askAt(birch.publicAddress(), forum).container()).isEqualTo("forum");
            assertThat(inside.askAt(alder.publicAddress(), forum).container()).isEqualTo("forum");
            assertThat(inside.ask(
                                    birch,
                                    "http://%s:%d/health/live".formatted(birch.privateAddress(), NodeOutrider.API_PORT))
                            .status())
                    .isEqualTo(200);
        }
        assertTheHopMakesNewConnections();
    }

    @Test
    void theContainerReadsNothingOfTheFleetWithoutTheToken() {
        eventually(
                () -> assertThat(alder.outrider().run("status", "--all").text()).contains("shop.example.org"));

        try (FleetClient inside = new FleetClient(container, ADDRESS)) {
            for (FleetNode node : fleet.nodes()) {
                String api = "http://%s:%d/".formatted(node.privateAddress(), NodeOutrider.API_PORT);
                for (String path : STATUS) {
                    assertThat(inside.ask(node, api + path).status()).as(path).isEqualTo(401);
                }
                ClientRequest pasted = ClientRequest.of(api + "metrics")
                        .with("Authorization", "Bearer " + alder.installed().statusToken());
                assertThat(inside.ask(node, pasted).body()).contains("shop.example.org");
                assertThat(portsBeyondTheLoopback(node)).contains("9180").isSubsetOf("80", "443", "9180", "9191");
            }
        }
    }

    /** The stand-ins for the containers listen in the node's network too, so only the installer's programs count. */
    private static List<String> portsBeyondTheLoopback(FleetNode node) {
        return Commands.on(fleet, node.name(), List.of("ss", "-Hltnp", "not src 127.0.0.0/8"))
                .text()
                .lines()
                .filter(line -> !line.contains("pid=" + ProcessHandle.current().pid() + ","))
                .map(line -> line.replaceFirst(".*?:(\\d+) .*", "$1"))
                .toList();
    }

    /** A connection that alder's proxies have kept from before the rule would prove nothing. */
    private static void assertTheHopMakesNewConnections() {
        birch.traefik().restart();
        Reports.awaitClientsAddress(fleet, alder, Sites.url("forum"));
    }
}
