package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.SHOP;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.alder;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.birch;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.fleet;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.stranger;

import java.time.Duration;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.Test;

/** alder's containers crash and are removed, and alder dies. */
abstract class OutageStories {
    /** Expects the node to answer 503 for a dead node's site, and soon without another attempt to connect. */
    static void assertAnswersAtOnce(Fleet fleet, FleetNode node, String site) {
        eventually(() -> assertThat(node.outrider().rendered()).content().contains(site + ".example.org:dead"));
        FleetClient stranger = fleet.client(Source.STRANGER);
        eventually(() -> {
            long start = System.nanoTime();
            for (int request = 0; request < 10; request++) {
                assertThat(stranger.ask(node, Sites.url(site)).status()).isEqualTo(503);
            }
            // Ten attempts to connect would take five seconds.
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(3));
        });
    }

    @Test
    void aCrashedSiteIsDownUntilItIsForgottenAndARemovedOneIsNot() {
        Stream.of("crashing", "preview").forEach(alder.docker()::runSite);
        Stream.of("crashing", "preview").forEach(site -> Reports.awaitCopies(birch, site, 1));

        alder.docker().remove("preview");
        alder.docker().runOutOfMemory("crashing");

        for (FleetNode node : fleet.nodes()) {
            Reports.awaitCause(node, "crashing.example.org", "down gone");
            eventually(() -> assertThat(node.outrider().get("/metrics").body())
                    .contains("outrider_service_healthy_backends{service=\"crashing.example.org\"} 0")
                    .doesNotContain("outrider_service_healthy_backends{service=\"preview.example.org\"}"));
        }
        String url = "http://%s:%d/api/v1/gone/crashing.example.org"
                .formatted(birch.privateAddress(), NodeOutrider.API_PORT);
        assertThat(fleet.client(Source.LAN)
                        .ask(birch, ClientRequest.of(url).by("DELETE"))
                        .status())
                .isEqualTo(401);
        assertThat(birch.outrider().run("forget", "shop.example.org").exit())
                .as("a site that runs")
                .isPositive();

        new Operator(fleet, birch).types("forget", "crashing.example.org");

        for (FleetNode node : fleet.nodes()) {
            eventually(() ->
                    assertThat(Reports.causes(node, "crashing.example.org")).isEmpty());
            assertThat(node.outrider().log())
                    .containsPattern("route_forgotten.*crashing.example.org")
                    .doesNotContainPattern("route_lost.*preview");
        }
    }

    @Test
    void aDeadNodesOnlyCopyAnswers503AtOnceAndServesWhenTheNodeIsBack() {
        fleet.network().unplug(alder.name());
        try {
            assertAnswersAtOnce(fleet, birch, "shop");
        } finally {
            fleet.network().plug(alder.name());
        }

        stranger.awaitStatus(200, birch, SHOP);
    }
}
