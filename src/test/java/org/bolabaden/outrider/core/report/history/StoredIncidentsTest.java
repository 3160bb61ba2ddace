package org.bolabaden.outrider.core.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.released.StoredFiles;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Incidents of the releases are read whole. */
class StoredIncidentsTest {
    @TempDir
    Path scratch;

    @Test
    void openIncidentsAreReadWhole() throws Exception {
        for (Path file : StoredFiles.released("open.json")) {
            SavedOpenIncidents.read(file, Assertions::fail).write(scratch.resolve("open.json"));

            StoredFiles.assertHasAllValues(
                    file.toString(), Files.readString(file), Files.readString(scratch.resolve("open.json")));
        }
    }

    @Test
    void endedIncidentsAreReadWhole() throws Exception {
        for (Path file : StoredFiles.released("incidents.jsonl")) {
            assertThat(new RotatingJsonLog(file, 1 << 20).newestFirst(""))
                    .isNotEmpty()
                    .allSatisfy(line -> StoredFiles.assertHasAllValues(
                            file.toString(),
                            line.toString(),
                            JsonRecordCodec.text(JsonRecordCodec.read(line, Incident.class))));
        }
    }

    @Test
    void aDamagedIncidentIsLeftOutAndTheOthersStay() throws IOException {
        Path file = Files.writeString(scratch.resolve("open.json"), """
                {"seen": "2026-12-29T03:15:13Z", "incidents": [
                  {"subject": "a", "condition": "dreaming", "began": "2026-12-29T03:15:04Z"},
                  {"subject": "b", "condition": "down", "began": "2026-12-29T03:15:04Z"},
                  {"subject": "c", "condition": "down", "began": "yesterday"}]}
                """);

        assertThat(SavedOpenIncidents.read(file, Assertions::fail).incidents())
                .extracting(Incident::subject)
                .containsExactly("b");
    }
}
