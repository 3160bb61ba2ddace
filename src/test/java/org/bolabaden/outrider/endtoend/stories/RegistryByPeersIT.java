package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each node has a services.yaml of its own, and distribution.yaml says {@code method: peers}. */
@Tag("long")
class RegistryByPeersIT {

    @AutoClose
    private Fleet fleet;

    @BeforeEach
    void threeNodes(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, 3);
        for (FleetNode node : fleet.nodes()) {
            node.write("etc/services.yaml", Files.readString(fleet.servicesFile()) + "\nhttp:\n" + service("start"));
            node.write("etc/distribution.yaml", "method: peers\n");
            node.outrider()
                    .set("source", "services.yaml")
                    .set("registry_may", "nothing")
                    .set("traefik", "{https_entrypoint: websecure}");
        }
        fleet.start();
    }

    private String service(String site) {
        return "  %s.example.org: {backends: ['%s:9400']}\n"
                .formatted(site, fleet.node(1).privateAddress());
    }

    private static Path file(FleetNode node) {
        return node.directory().resolve("etc/services.yaml");
    }

    private void add(FleetNode node, String site, List<FleetNode> servedBy) throws IOException {
        Files.writeString(file(node), service(site), StandardOpenOption.APPEND);
        servedBy.forEach(other -> fleet.client(Source.STRANGER).awaitStatus(200, other, Sites.url(site)));
    }

    private void assertThatAChmodTravels(FleetNode from) throws IOException {
        Set<PosixFilePermission> closed = PosixFilePermissions.fromString("rw-------");
        Files.setPosixFilePermissions(file(from), closed);
        fleet.nodes()
                .forEach(node -> eventually(() ->
                        assertThat(Files.getPosixFilePermissions(file(node))).isEqualTo(closed)));
    }

    @Test
    void anEditOnAnyNodeIsServedByAllAndAPartitionLosesNoEdit() throws IOException {
        FleetNode alder = fleet.node(1);
        FleetNode birch = fleet.node(2);
        FleetNode cedar = fleet.node(3);
        alder.serveContainers(9400);
        fleet.nodes().forEach(node -> fleet.client(Source.STRANGER).awaitStatus(200, node, Sites.url("start")));
        add(birch, "first", fleet.nodes());
        add(alder, "second", fleet.nodes());
        assertThat(file(cedar)).content().contains("first", "second");

        assertThatAChmodTravels(birch);

        fleet.network().unplug(cedar.name());
        add(cedar, "alone", List.of());
        add(alder, "third", List.of(alder, birch));
        add(birch, "fourth", List.of(alder, birch));
        eventually(() ->
                assertThat(cedar.outrider().get("/api/v1/services").body()).contains("alone"));
        fleet.network().plug(cedar.name());

        fleet.client(Source.STRANGER).awaitStatus(200, cedar, Sites.url("fourth"));
        assertThat(file(cedar)).hasSameTextualContentAs(file(alder));
        Reports.awaitOutput(cedar, "status", "services.sync-conflict-");
        try (Stream<Path> files = Files.list(file(cedar).getParent())) {
            assertThat(files.filter(file -> file.toString().contains(".sync-conflict-")))
                    .singleElement()
                    .satisfies(copy -> assertThat(copy).content().contains("alone"));
        }
        assertThat(cedar.outrider().get("/api/v1/local/registry").status()).isEqualTo(401);
    }
}
