package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shop runs on alder, and containers on birch have some of its paths. */
@Tag("long")
class AnyScriptIT {
    private static final String HOST = "Host(`shop.example.org`)";
    private static final String SHOP = "https://shop.example.org";

    private static void page(FleetNode node, String container, String router, String condition) {
        node.docker().run(container, "traefik.http.routers." + router + ".rule=" + HOST + " && " + condition);
    }

    @Test
    void aPathInAnyScriptIsServedByAllNodesAndAnUnusableRuleIsRefusedAndNamed(@TempDir Path directory)
            throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            alder.docker().run("shop", "traefik.http.routers.shop.rule=" + HOST);
            page(birch, "team", "team", "PathPrefix(`/über-uns`)");
            page(birch, "goods", "商品", "PathPrefix(`/商品`)");
            page(birch, "odd", "odd", "PathPrefix(`/odd`) && !Query(`a`, `\t`)");
            fleet.start();
            FleetClient client = fleet.client(Source.STRANGER);

            eventually(() -> {
                assertThat(client.ask(alder, SHOP + "/%C3%BCber-uns").seen("node"))
                        .isEqualTo("birch");
                assertThat(client.ask(alder, SHOP + "/%E5%95%86%E5%93%81").seen("node"))
                        .isEqualTo("birch");
                assertThat(client.ask(alder, SHOP + "/odd").status()).isGreaterThanOrEqualTo(400);
                assertThat(client.ask(alder, SHOP + "/").seen("node")).isEqualTo("alder");
            });
            assertThat(alder.outrider()
                            .run("explain", "shop.example.org/%E5%95%86%E5%93%81")
                            .text())
                    .contains("商品@docker");
            Reports.awaitOutput(birch, "status", "Note: only birch serves the router odd@docker");
        }
    }
}
