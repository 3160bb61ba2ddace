package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.ProtectedSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** alder and cedar do not reach each other, and both reach birch: two hosts behind NAT and one VPS. */
@GuardsOrWrites
@Tag("long")
class MissingLinkIT {
    private Fleet fleet;
    private FleetNode alder;
    private FleetNode birch;
    private FleetNode cedar;

    @TempDir
    Path directory;

    private void threeNodes() throws IOException {
        fleet = new Fleet(directory, 3);
        alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        Sites.publish(cedar, "shop");
        ProtectedSites.publish(cedar);
    }

    @AfterEach
    void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private void bothWays(BiConsumer<String, String> change) {
        change.accept(alder.name(), cedar.privateAddress());
        change.accept(cedar.name(), alder.privateAddress());
    }

    private void awaitDetour(String via) {
        eventually(() -> assertThat(
                        Reports.hop(alder, cedar, "https").path("detour").asText(""))
                .isEqualTo(via));
    }

    private void assertNoStrangerPassesAccessControlAtAlder() {
        for (String url : ProtectedSites.urls()) {
            ProtectedSites.assertProtectedAtTheOwner(fleet, cedar, url);
            ClientRequest request = ClientRequest.of(url);
            for (ClientRequest each : List.of(
                    request,
                    request.with("X-Forwarded-For", Source.LAN.address()),
                    request.with("X-Outrider-Hop", "1"))) {
                ClientResponse response = fleet.client(Source.STRANGER).ask(alder, each);
                assertThat(response.status()).as("%s: %s", each, response).isIn(401, 403, 404, 418);
            }
        }
    }

    @Test
    void nodesThatNeverReachedEachOtherServeEachOthersNamesWithTheClientsAddressUntilTheLinkIsFixed()
            throws IOException {
        threeNodes();
        Sites.publish(alder, "blog");
        bothWays(fleet.network()::deafen);
        fleet.withProxyHop().start();

        Reports.awaitClientsAddress(fleet, alder, Sites.url("shop"));
        Reports.awaitClientsAddress(fleet, cedar, Sites.url("blog"));
        ProtectedSites.urls().forEach(url -> fleet.client(Source.LAN).awaitStatus(200, alder, url));
        assertNoStrangerPassesAccessControlAtAlder();
        assertThat(Reports.awaitOutput(alder, "status", "sites are up; no direct link to cedar"))
                .contains("birch")
                .doesNotContain("is down", "cedar does not answer");

        try (SteadyClients clients = new SteadyClients(fleet).at(alder, Sites.url("shop"))) {
            clients.awaitRounds(2);
            bothWays(fleet.network()::undeafen);
            awaitDetour("");
            Reports.awaitOutput(alder, "status", "All is well");
            assertThat(clients.stop())
                    .allSatisfy(response -> assertThat(response.seen("x-forwarded-for"))
                            .as("%s", response)
                            .isEqualTo(Source.STRANGER.address()));
        }
    }

    @Test
    void aLinkThatBreaksIsGoneRoundByHeadersAndANodeThatDiesIsDown() throws IOException {
        threeNodes();
        fleet.start();
        fleet.client(Source.STRANGER).awaitStatus(200, alder, Sites.url("shop"));

        bothWays(fleet.network()::deafen);
        awaitDetour(birch.name());
        Sites.awaitHeard(fleet, cedar, alder);

        assertThat(fleet.client(Source.STRANGER).ask(alder, Sites.url("shop")).seen("node"))
                .isEqualTo(cedar.name());
        fleet.client(Source.LAN).awaitStatus(200, alder, Sites.url("list"));
        assertNoStrangerPassesAccessControlAtAlder();
        Reports.awaitOutput(alder, "peers", "no direct link: its status is relayed through birch");
        Reports.awaitOutput(alder, "discovered", "no direct link: requests are relayed through birch");

        fleet.network().linkDown(cedar.name());

        awaitDetour("");
        assertThat(Reports.awaitOutput(alder, "status", "'outrider drain cedar'"))
                .doesNotContain("no direct link");
    }
}
