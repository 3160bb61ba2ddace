package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The stories of two nodes with Traefiks that were set up by hand, and that trust a CDN. birch has a HAProxy and reaches alder by the
 * PROXY hop. alder has none, and reaches birch by headers. {@code -Dit.test='OwnTraefiksIT$Keys'} runs one group alone.
 */
@GuardsOrWrites
class OwnTraefiksIT {

    private static final String TRUSTS = NodeTraefik.TRUSTS_PROXY + ", forwardedHeaders: {trustedIPs: [127.0.0.1, "
            + Source.CDN.address() + ", " + Fleet.NODE_ADDRESSES + "]}";

    @AutoClose
    static Fleet fleet;

    static FleetNode alder;
    static FleetNode birch;
    static FleetClient stranger;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        stranger = fleet.client(Source.STRANGER);
        fleet.services("discovery: {harmless: [session@file, guard@file]}");
        fleet.certify("*.example.org", alder.name(), "*.alder.example.org");
        birch.outrider().withHaproxy();
        for (FleetNode node : fleet.nodes()) {
            node.traefik()
                    .entryPoints(
                            "web: {address: ':80', " + TRUSTS + "}",
                            "websecure: {address: ':443', asDefault: true, http: {tls: {}}, " + TRUSTS + "}");
            Path hosts = node.write("hosts", node.privateAddress() + " login1.example.org login2.example.org\n");
            node.traefik().mounting("--bind " + hosts + " /etc/hosts");
        }
        fleet.start();
        Reports.awaitHop(birch, alder, "proxy");
        Reports.awaitHop(alder, birch, "headers");
    }

    /** The application asks the auth server by its public name, which leads to the application's own node. */
    @ParameterizedTest(name = "the application runs on node {0}")
    @ValueSource(ints = {1, 2})
    void aLoginOnAnotherNodeHoldsAtEveryNode(int number) {
        FleetNode owner = fleet.node(number);
        Sites.publish(fleet.node(3 - number), "login" + number, "tls: {}", Sites.serviceAt(AuthServer.PORT));
        stranger.awaitStatus(401, owner, Sites.url("login" + number));
        owner.label("guard", """
            http:
              middlewares:
                guard: {forwardAuth: {address: 'https://login%d.example.org/strict', trustForwardHeader: true, tls: {ca: %s}}}
            """.formatted(number, fleet.pki().ca()));
        Sites.publish(owner, "diary" + number, "tls: {}, middlewares: [guard]");

        fleet.nodes().forEach(node -> assertLoginWorks(node, "diary" + number));
    }

    static void assertLoginWorks(FleetNode node, String site) {
        ClientRequest request = ClientRequest.of(Sites.url(site));
        assertThat(stranger.awaitStatus(200, node, request.loggedIn()).container())
                .isEqualTo(site);
        assertThat(stranger.ask(node, request).reachedContainer()).isFalse();
        stranger.awaitStatus(401, node, request);
    }

    @Test
    void aMiddlewareOfTheUsersKeepsANameThatOutriderShares() {
        // Traefik takes the first definition of a name, and this file comes after Outrider's.
        alder.label("users", "http: {middlewares: {strip-www: {headers: {customRequestHeaders: {X-Mine: yes}}}}}");
        Sites.publish(alder, "mine", "tls: {}, middlewares: [strip-www]");
        Sites.publish(alder, "plain", "entryPoints: [web], middlewares: [http-to-https-redirect-simple]");
        Sites.awaitHeard(fleet, birch, alder);

        eventually(() -> {
            assertThat(stranger.ask(alder, Sites.url("mine")).seen("x-mine")).isEqualTo("yes");
            assertThat(stranger.ask(alder, "http://plain.example.org/").headers())
                    .containsEntry("location", Sites.url("plain"));
        });
    }

    @Nested
    @Order(1)
    class Keys extends KeyStories {}

    @Nested
    @Order(2)
    class ProxyHop extends ProxyHopStories {}

    /** It takes birch's HAProxy away. */
    @Nested
    @Order(3)
    class HeaderHop extends HeaderHopStories {}

    /** It stops alder's Outrider. */
    @Nested
    @Order(4)
    class TlsOptions extends TlsOptionsStories {}
}
