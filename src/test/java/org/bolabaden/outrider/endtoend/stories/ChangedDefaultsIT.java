package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Mount;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Before an upgrade, this build lists the services of a running release that its defaults would change. */
class ChangedDefaultsIT {
    private static final String NOTES = "traefik.http.routers.notes.rule=Host(`notes.example.org`)";

    private FleetNode alder;

    @Test
    void aPoolWithoutTheLabelStopsTheUpgradeUntilItHasIt(@TempDir Path directory) throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            alder = fleet.node(1);
            for (FleetNode node : fleet.nodes()) {
                node.outrider().program(ReleasedProgram.command());
                node.docker().run("notes", NOTES);
            }
            fleet.start();
            Reports.eventually(
                    () -> assertThat(Files.readString(state("discovered.json"))).contains("alder", "birch", "notes"));
            becomeAFormerPool();

            Reports.eventually(() -> assertThat(affected(""))
                    .matches("notes.example.org on alder .* with birch.*\n.*'outrider.copies: pool'.*\n"));
            assertThat(affected(typed("node", "defaults").strip())).isEmpty();

            alder.docker().remove("notes");
            alder.docker().run("notes", NOTES, "outrider.copies=pool");
            Reports.eventually(() -> assertThat(affected("")).isEmpty());
        }
    }

    /** The release takes a state without this key for that of its predecessor, which pooled containers with data. */
    private void becomeAFormerPool() throws IOException {
        alder.outrider().stop();
        Files.writeString(
                state("owners.json"), Files.readString(state("owners.json")).replace("former_pools", "other"));
        alder.docker().remove("notes");
        alder.docker().run(alder.docker().container("notes", NOTES).mounting(Mount.volume("notes_data", "/data")));
        alder.outrider().start();
    }

    private Path state(String file) {
        return alder.installed().path(InstalledNode.STATE + "/outrider/" + file);
    }

    private String affected(String present) {
        return typed("node", "affected", "--present=" + present);
    }

    private String typed(String... arguments) {
        var ended = alder.outrider().program(Artefact.command()).run(arguments);
        alder.outrider().program(ReleasedProgram.command());
        assertThat(ended.exit()).as(ended.text()).isZero();
        return ended.text().replaceAll("(?m)^WARNING: .*(Unsafe|netty).*\n", "");
    }
}
