package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.ProtectedSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * On the hop by headers the owner sees the other node's private address. No stranger gets past access control by that.
 */
@GuardsOrWrites
class HeaderHopAccessControlIT {
    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode owner;
    private static FleetNode other;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 2);
        owner = fleet.node(1);
        other = fleet.node(2);
        ProtectedSites.publish(owner);
        owner.label("logins", """
                http:
                  middlewares:
                    password: {basicAuth: {users: ['%s']}}
                    session: {forwardAuth: {address: '%s'}}
                """.formatted(AuthServer.BASIC_USER, AuthServer.STRICT));
        Sites.publish(owner, "mail", "tls: {}, middlewares: [password]");
        Sites.publish(owner, "notes", "tls: {}, middlewares: [session]");
        fleet.start();
        Sites.awaitHeard(fleet, owner, other);
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    @ParameterizedTest
    @MethodSource("org.bolabaden.outrider.endtoend.rig.ProtectedSites#urls")
    void aStrangerWhoIsRefusedAtTheOwnerIsRefusedAtTheOtherNode(String url) {
        ProtectedSites.assertProtectedAtTheOwner(fleet, owner, url);
        ClientRequest request = ClientRequest.of(url);
        ClientRequest claimingTheLan = request.with("X-Forwarded-For", Source.LAN.address());

        for (ClientRequest each : List.of(request, claimingTheLan, request.with("X-Outrider-Hop", "1"))) {
            ClientResponse response = fleet.client(Source.STRANGER).ask(other, each);
            assertThat(response.status()).as("%s: %s", each, response).isIn(401, 403, 404, 418);
        }
    }

    @Test
    void aListAtTheRouterIsRepeatedAtTheFirstNode() {
        fleet.client(Source.LAN).awaitStatus(200, other, Sites.url("list"));

        assertThat(fleet.client(Source.STRANGER).ask(other, Sites.url("list")).status())
                .isEqualTo(403);
    }

    @Test
    void aPasswordDoesNotDependOnTheAddressSoItsSiteIsServed() {
        assertLoginWorks("mail");
    }

    @Test
    void discoveredNamesTheMiddlewareAndBothRemedies() {
        assertThat(Reports.whyNotServed(other, owner, "wiki.example.org")).contains("sso");
        assertThat(other.outrider().run("discovered").text())
                .contains("wiki.example.org", "sso", "proxyProtocol", "harmless");
    }

    @Test
    void aForwardAuthIsPassedOnceItIsCalledHarmless() {
        assertThat(fleet.client(Source.STRANGER)
                        .ask(other, ClientRequest.of(Sites.url("notes")).loggedIn())
                        .status())
                .isIn(404, 418);

        fleet.services("discovery: {harmless: [session@file]}");

        assertLoginWorks("notes");
        assertThat(fleet.client(Source.STRANGER).ask(other, Sites.url("wiki")).status())
                .isIn(404, 418);
    }

    private static void assertLoginWorks(String site) {
        FleetClient stranger = fleet.client(Source.STRANGER);
        ClientRequest request = ClientRequest.of(Sites.url(site));
        assertThat(stranger.awaitStatus(200, other, request.loggedIn()).container())
                .isEqualTo(site);
        assertThat(stranger.ask(other, request).status()).isEqualTo(401);
    }
}
