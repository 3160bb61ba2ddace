package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.ProtectedSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** alder and cedar do not reach each other, and both reach birch: two hosts behind NAT and one VPS. */
@GuardsOrWrites
@Tag("long")
class MissingLinkIT {

    @AutoClose
    private Fleet fleet;

    private FleetNode alder;
    private FleetNode birch;
    private FleetNode cedar;

    @TempDir
    Path directory;

    private void bothWays(BiConsumer<String, String> change) {
        change.accept(alder.name(), cedar.privateAddress());
        change.accept(cedar.name(), alder.privateAddress());
    }

    @Test
    void nodesThatNeverReachedEachOtherServeEachOthersNamesWithTheClientsAddressUntilTheLinkIsFixed()
            throws IOException {
        fleet = new Fleet(directory, 3);
        alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        Sites.publish(cedar, "shop");
        ProtectedSites.publish(cedar);
        Sites.publish(alder, "blog");
        bothWays(fleet.network()::deafen);
        fleet.withProxyHop().start();

        Reports.awaitClientsAddress(fleet, alder, Sites.url("shop"));
        Reports.awaitClientsAddress(fleet, cedar, Sites.url("blog"));
        for (String url : ProtectedSites.urls()) {
            ProtectedSites.assertProtectedAtTheOwner(fleet, cedar, url);
            fleet.client(Source.LAN).awaitStatus(200, alder, url);
            ProtectedSites.assertStrangerIsRefused(fleet, alder, url);
        }
        assertThat(Reports.awaitOutput(alder, "status", "sites are up; no direct link to cedar"))
                .contains("birch")
                .doesNotContain("is down", "cedar does not answer");

        try (SteadyClients clients = new SteadyClients(fleet).at(alder, Sites.url("shop"))) {
            clients.awaitRounds(2);
            bothWays(fleet.network()::undeafen);
            eventually(() -> assertThat(
                            Reports.hop(alder, cedar, "https").path("detour").asText(""))
                    .isEmpty());
            Reports.awaitOutput(alder, "status", "All is well");
            assertThat(clients.stop())
                    .allSatisfy(response -> assertThat(response.seen("x-forwarded-for"))
                            .as("%s", response)
                            .isEqualTo(Source.STRANGER.address()));
        }
    }
}
