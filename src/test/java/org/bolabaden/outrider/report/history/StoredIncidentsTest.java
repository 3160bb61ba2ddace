package org.bolabaden.outrider.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.StoredFiles;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Incidents are written as the releases wrote them. */
class StoredIncidentsTest {
    @TempDir
    Path scratch;

    @Test
    void openIncidentsAreWrittenBackUnchanged() throws Exception {
        for (Path file : StoredFiles.released("open.json")) {
            SavedOpenIncidents.read(file, Assertions::fail).write(scratch.resolve("open.json"));

            // The releases wrote the backends that are down in no fixed order.
            assertThat(Released.json(scratch.resolve("open.json"))).isEqualTo(Released.json(file));
        }
    }

    @Test
    void endedIncidentsAreWrittenBackUnchanged() throws Exception {
        for (Path file : StoredFiles.released("incidents.jsonl")) {
            assertThat(new RotatingJsonLog(file, 1 << 20).newestFirst(""))
                    .isNotEmpty()
                    .allSatisfy(line -> assertThat(JsonRecordCodec.text(JsonRecordCodec.read(line, Incident.class)))
                            .isEqualTo(line.toString()));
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
