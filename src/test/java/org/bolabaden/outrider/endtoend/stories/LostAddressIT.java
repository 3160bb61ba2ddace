package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's VPN stops, and its containers run on. */
@Tag("long")
class LostAddressIT {
    @Test
    void theNodeNamesItsLostAddressAndSendsNobodyToDocker(@TempDir Path directory) throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            FleetNode alder = fleet.node(1);
            Stream.of("wiki", "blog").forEach(site -> alder.docker().runSite(site));
            fleet.start();
            Reports.awaitClientsAddress(fleet, fleet.node(2), Sites.url("wiki"));
            String address = alder.privateAddress() + "/24 dev eth0";

            fleet.network().ip(alder.name(), "addr del " + address);

            eventually(() -> assertThat(alder.outrider().run("status").text())
                    .contains("alder has lost its address " + alder.privateAddress() + ", and cannot reach birch")
                    .doesNotContainIgnoringCase("docker"));

            fleet.network().ip(alder.name(), "addr add " + address);
            eventually(() -> assertThat(Reports.headline(alder)).isEqualTo("All is well"));
        }
    }
}
