package org.bolabaden.outrider.features.fleet.routing.saved;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.reports.RouteHolderElectionReportJson;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.process.BootId;

/** The file {@code holders.json} in the state directory, which holds a {@link StoredHolders}. */
final class HoldersFile {
    private static final String NAME = "holders.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "holders");

    private HoldersFile() {}

    @RegisterForReflection
    private record Stored(
            String knowledge,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean waits,
            RouteHolderElectionReportJson holders,
            Optional<String> boot)
            implements JsonRecord {
        StoredHolders toHolders() {
            StoredHolders stored = StoredHolders.of(
                    LowerCaseEnum.of(StoredHolders.Knowledge.values(), knowledge)
                            .orElse(StoredHolders.Knowledge.LOST),
                    waits,
                    holders.toReport());
            return boot.map(BootId.read()::equals).orElse(true) ? stored : stored.afterBoot();
        }
    }

    /** Reads the file. One that cannot be read is reported, and counts as lost. */
    static StoredHolders read(Path stateDirectory, EventSink events) {
        try {
            return FILE.read(stateDirectory.resolve(NAME), Stored::toHolders).orElse(StoredHolders.UNSAVED);
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage()
                            + "; the active copy for each port is unknown until another node answers"));
            return StoredHolders.empty(StoredHolders.Knowledge.LOST);
        }
    }

    /** Writes the file atomically. It is on the disk when this method returns. */
    static void write(Path stateDirectory, StoredHolders stored) throws IOException {
        FILE.write(
                stateDirectory.resolve(NAME),
                new Stored(
                        stored.knowledge().word(),
                        stored.waits(),
                        RouteHolderElectionReportJson.of(stored.stored()),
                        Optional.of(BootId.read())));
    }
}
