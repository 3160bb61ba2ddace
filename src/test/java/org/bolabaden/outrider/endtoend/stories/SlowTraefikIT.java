package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.WatchedFleet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Traefik that gets the processor only now and then. {@link LongThrottledEdges} measures what its clients get. */
@Tag("long")
class SlowTraefikIT {
    // Traefik runs for a twentieth of the time. The loop ends by itself, and with Traefik.
    private static final String STARVE = """
            trap 'kill -CONT "$0"; exit' TERM
            for round in $(seq 200); do kill -STOP "$0" || exit; sleep 1.4; kill -CONT "$0"; sleep 0.07; done
            """;

    @TempDir
    Path directory;

    @Test
    void aSlowTraefikIsCalledSlowOnEveryNodeUntilItIsPromptAgain() throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            FleetNode alder = fleet.node(1);
            run(alder, "wiki");
            run(alder, "shop");
            fleet.start();
            Reports.awaitClientsAddress(fleet, fleet.node(2), Sites.url("wiki"));
            Reports.awaitClientsAddress(fleet, fleet.node(2), Sites.url("shop"));
            Daemon starving = alder.application(
                    "starve", "sh", "-c", STARVE, Long.toString(alder.traefik().pid()));

            starving.start();

            fleet.nodes()
                    .forEach(node -> eventually(() -> {
                        assertThat(Reports.headline(node)).isEqualTo("All sites are up; Traefik on alder is slow");
                        assertThat(Reports.overview(node).at("/causes/0/next").asText())
                                .startsWith("Give it more CPU");
                        assertThat(node.outrider().log()).contains("\"traefik_slow\"");
                    }));

            starving.stop();

            fleet.nodes()
                    .forEach(node -> eventually(() -> {
                        assertThat(Reports.headline(node)).isEqualTo(WatchedFleet.WELL);
                        assertThat(node.outrider().log()).contains("\"traefik_slow_ended\"");
                    }));
        }
    }

    private static void run(FleetNode node, String name) {
        node.docker().runSite(name);
    }
}
