package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.bolabaden.outrider.endtoend.rig.Answer;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.GuardedSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyVisitors;
import org.bolabaden.outrider.endtoend.rig.Visit;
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
        GuardedSites.publish(cedar);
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

    private void assertNoStrangerPassesAGuardAtAlder() {
        for (String url : GuardedSites.urls()) {
            GuardedSites.assertGuardedAtTheOwner(fleet, cedar, url);
            Visit visit = Visit.of(url);
            for (Visit each : List.of(
                    visit, visit.with("X-Forwarded-For", Source.LAN.address()), visit.with("X-Outrider-Hop", "1"))) {
                Answer response = fleet.client(Source.STRANGER).ask(alder, each);
                assertThat(response.status()).as("%s: %s", each, response).isIn(401, 403, 404, 418);
            }
        }
    }

    @Test
    void nodesThatNeverReachedEachOtherServeEachOthersNamesWithTheClientsAddressUntilTheLinkIsMended()
            throws IOException {
        threeNodes();
        Sites.publish(alder, "blog");
        bothWays(fleet.network()::deafen);
        fleet.withProxyHop().start();

        Reports.awaitClientsAddress(fleet, alder, Sites.url("shop"));
        Reports.awaitClientsAddress(fleet, cedar, Sites.url("blog"));
        GuardedSites.urls().forEach(url -> fleet.client(Source.LAN).awaitStatus(200, alder, url));
        assertNoStrangerPassesAGuardAtAlder();
        assertThat(Reports.awaitOutput(alder, "status", "sites are up; no direct link to cedar"))
                .contains("birch")
                .doesNotContain("is down", "cedar does not answer");

        try (SteadyVisitors clients = new SteadyVisitors(fleet).at(alder, Sites.url("shop"))) {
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
        assertNoStrangerPassesAGuardAtAlder();
        Reports.awaitOutput(alder, "peers", "no direct link: its status is relayed through birch");
        Reports.awaitOutput(alder, "discovered", "no direct link: requests are relayed through birch");

        fleet.network().linkDown(cedar.name());

        awaitDetour("");
        assertThat(Reports.awaitOutput(alder, "status", "'outrider drain cedar'"))
                .doesNotContain("no direct link");
    }
}
