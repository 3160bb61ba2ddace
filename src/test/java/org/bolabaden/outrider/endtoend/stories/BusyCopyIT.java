package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.BusySites;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Regulars;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All clients ask the first of two installed nodes. {@link LongBusyCopies} measures what they gain. */
@GuardsOrWrites
@Tag("long")
class BusyCopyIT {
    private static final String SHOP = Sites.url("shop");

    @TempDir
    Path directory;

    @Test
    void aBusyCopySharesItsClientsBehindItsAllowlistUntilThePeakIsOver() throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            FleetNode alder = fleet.node(1);
            new BusySites()
                    .run(
                            "shop",
                            fleet.nodes(),
                            1,
                            Duration.ofMillis(300),
                            "@routers.shop.middlewares=known",
                            "@middlewares.known.ipallowlist.sourcerange=" + Source.STRANGER.address() + ","
                                    + Fleet.NODE_ADDRESSES);
            fleet.start();
            Reports.awaitHop(alder, fleet.node(2), "proxy");
            BusySites.awaitCopies(alder, "shop", 2);
            FleetClient client = fleet.client(Source.STRANGER);
            assertThat(client.awaitStatus(200, alder, SHOP).seen("node")).isEqualTo("alder");

            Regulars peak = new Regulars(8, () -> request(fleet));
            try {
                eventually(() -> assertThat(peak.latest(20)).containsOnly(served("alder", "1"), served("birch", "1")));
                assertThat(Stream.generate(() -> fleet.client(Source.CDN).ask(alder, SHOP))
                                .limit(6))
                        .allMatch(response -> response.status() == 403);
                assertThat(alder.outrider()
                                .json("/api/v1/services/shop.example.org")
                                .toString())
                        .contains("the local backend could not keep up");
            } finally {
                peak.finish();
            }

            assertThat(Stream.generate(() -> request(fleet)).limit(4))
                    .as("the idle copy gets every request")
                    .allMatch(response -> response.startsWith("alder "));
            await().atMost(Daemon.TIMEOUT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(request(fleet)).isEqualTo(served("alder", "")));
            assertThat(alder.outrider().json("/api/v1/events?limit=200").findValuesAsText("event"))
                    .containsSubsequence("spillover_started", "spillover_ended");
            assertThat(peak.all()).isSubsetOf(served("alder", ""), served("alder", "1"), served("birch", "1"));
        }
    }

    private static String served(String node, String hops) {
        return node + " " + Source.STRANGER.address() + " " + hops;
    }

    private static String request(Fleet fleet) {
        ClientResponse response = fleet.client(Source.STRANGER)
                .askOnce(fleet.node(1).publicAddress(), ClientRequest.of(SHOP), Daemon.TIMEOUT, fleet.trust());
        return response.status() == 200
                ? response.seen("node") + " " + response.seen("x-real-ip") + " " + response.seen("x-outrider-hop")
                : response.toString();
    }
}
