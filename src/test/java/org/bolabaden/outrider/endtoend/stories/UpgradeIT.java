package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fleet of the last release is upgraded one node after the other, while clients come. */
@GuardsOrWrites
class UpgradeIT {
    private Fleet fleet;
    private FleetNode alder;
    private FleetNode birch;

    @TempDir
    Path directory;

    private void twoNodesOfTheRelease() throws IOException {
        List<String> released = ReleasedProgram.command();
        fleet = new Fleet(directory, 2).withOlderProxies();
        alder = fleet.node(1);
        birch = fleet.node(2);
        fleet.nodes().forEach(node -> node.outrider().program(released));
    }

    @AfterEach
    void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    /** Afterwards birch has served a new name of alder. */
    private void upgrade(FleetNode node) {
        node.outrider().program(Artefact.command()).restart();
        eventually(() -> assertThat(Reports.discovered(node).path("hops")).isNotEmpty());
        Sites.awaitHeard(fleet, alder, birch);
    }

    @Test
    void theNodesServeEachOtherThroughoutAndEndOnTheProxyHop() throws IOException {
        twoNodesOfTheRelease();
        String[] urls = {Sites.url("books"), Sites.url("films"), "http://blog.example.org/"};
        for (FleetNode node : fleet.nodes()) {
            node.outrider().withHaproxy();
            node.traefik()
                    .entryPoints(
                            "web: {address: ':80', " + NodeTraefik.TRUSTS_NODES + "}",
                            "websecure: {address: ':443', " + NodeTraefik.TRUSTS_NODES + "}");
        }
        Sites.publish(alder, "books");
        Sites.publish(birch, "films");
        Sites.publish(birch, "blog", "entryPoints: [web]");
        fleet.start();
        fleet.nodes()
                .forEach(node -> Stream.of(urls)
                        .forEach(url -> fleet.client(Source.STRANGER).awaitStatus(200, node, url)));
        // The release sends its first clients by headers, until its PROXY hop has passed a probe.
        Stream.of(urls[1], urls[2]).forEach(url -> Reports.awaitClientsAddress(fleet, alder, url));
        Reports.awaitClientsAddress(fleet, birch, urls[0]);

        try (SteadyClients clients =
                new SteadyClients(fleet).at(alder, urls[1], urls[2]).at(birch, urls[0])) {
            upgrade(alder);
            Sites.awaitHeard(fleet, birch, alder);
            clients.awaitRounds(10);
            upgrade(birch);
            Reports.awaitClientsAddress(fleet, birch, urls[0]);
            Reports.awaitClientsAddress(fleet, alder, urls[1]);
            clients.awaitRounds(10);

            assertThat(clients.failures()).isEmpty();
        }
    }
}
