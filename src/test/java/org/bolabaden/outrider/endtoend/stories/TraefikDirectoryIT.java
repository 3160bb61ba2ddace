package org.bolabaden.outrider.endtoend.stories;

import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A starting Traefik gives up its file provider for good if a file vanishes right after it has listed the directory.
 */
@Tag("long")
class TraefikDirectoryIT {
    @Test
    void noFileVanishesAtTheFirstStartOrWhenTheHostBoots(@TempDir Path directory) throws IOException {
        try (Fleet fleet = new Fleet(directory, 2);
                WatchService watcher = directory.getFileSystem().newWatchService()) {
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            fleet.nodes()
                    .forEach(node -> node.traefik()
                            .entryPoints("websecure: {address: ':443', " + NodeTraefik.TRUSTS_NODES + "}"));
            WatchKey deletions = alder.dynamic().register(watcher, ENTRY_DELETE);
            PassthroughSites.publish(birch, "store");
            fleet.start();
            PassthroughSites.awaitServed(fleet, alder, "store", birch);
            Reports.eventually(() -> assertThat(alder.outrider().rendered()).exists());

            alder.reboot();
            Files.delete(alder.outrider().rendered());
            alder.outrider().start();
            Reports.eventually(() -> assertThat(alder.outrider().rendered()).exists());
            alder.traefik().start();
            PassthroughSites.publish(birch, "queue");
            PassthroughSites.awaitServed(fleet, alder, "queue", birch);

            assertThat(vanished(deletions, alder))
                    .as("only the file that this test deleted")
                    .containsExactly("outrider.yaml");
        }
    }

    /** Deletes a marker, and returns the names that vanished before it. */
    private static List<String> vanished(WatchKey deletions, FleetNode node) throws IOException {
        Files.delete(Files.createFile(node.dynamic().resolve("marker")));
        List<String> names = new ArrayList<>();
        Reports.eventually(() -> {
            deletions.pollEvents().forEach(event -> names.add(String.valueOf(event.context())));
            assertThat(names).contains("marker");
        });
        return names.subList(0, names.indexOf("marker"));
    }
}
