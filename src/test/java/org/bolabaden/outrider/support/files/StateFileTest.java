package org.bolabaden.outrider.support.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StateFileTest {
    private static final StateFile<Requests> REQUESTS = StateFile.of(Requests.class, "visits");

    @TempDir
    Path directory;

    record Requests(String siteName, int total, List<Request> all, List<Note> notes, Optional<Instant> until)
            implements JsonRecord {}

    record Request(Instant at) {}

    record Note(Instant at) implements SkipIfInvalidRecord {}

    private Requests read(String content) throws IOException {
        return REQUESTS.read(Files.writeString(directory.resolve("visits.json"), content), requests -> requests)
                .orElseThrow();
    }

    @Test
    void aDamagedFileIsToldInOneLineWithItsPlace() {
        assertThatThrownBy(() -> read("{\"all\": [\n  \u0007"))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(directory.resolve("visits.json") + ":2:")
                .hasMessageContaining(": invalid JSON: ")
                .extracting(Throwable::getMessage)
                .asString()
                .matches("\\P{Cntrl}{10,600}");
    }

    @Test
    void aMissingFileHasNoContent() throws IOException {
        assertThat(REQUESTS.read(directory.resolve("none.json"), requests -> requests))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{\"later\": 1}",
                "{\"site_name\": null, \"total\": null, \"all\": null, \"until\": null}"
            })
    void missingKeysAreEmptyAndUnknownKeysAreIgnored(String content) throws IOException {
        assertThat(read(content)).isEqualTo(new Requests("", 0, List.of(), List.of(), Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"all": [{}]}                 | /all/0/at
            {"all": [{"at": "secret"}]}   | /all/0/at
            {"all": [null]}               | /all/0
            {"until": 5}                  | /until
            {"until": ""}                 | /until
            {"total": "secret"}           | /total
            """)
    void anInvalidValueIsNamedByItsKeyAndNotQuoted(String content, String key) {
        Path file = directory.resolve("visits.json");

        assertThatThrownBy(() -> read(content))
                .isInstanceOf(IOException.class)
                .hasMessage(file + " does not hold visits: " + key + " is missing or invalid");
        assertThat(REQUESTS.readIfIntact(file, requests -> requests)).isEmpty();
    }

    @Test
    void onlyTheInvalidEntriesOfASkippableListAreLeftOut() throws IOException {
        assertThat(read("{\"notes\": [1, null, {}, {\"at\": [[]]}, {\"at\": \"1970-01-01T00:00:00Z\"}], \"total\": 3}"))
                .isEqualTo(new Requests("", 3, List.of(), List.of(new Note(Instant.EPOCH)), Optional.empty()));
    }

    @Test
    void theFileIsWrittenIntoANewDirectoryForItsOwnerAlone() throws IOException {
        Path file = directory.resolve("new/visits.json");

        REQUESTS.write(file, new Requests("a", 1, List.of(new Request(Instant.EPOCH)), List.of(), Optional.empty()));

        assertThat(file)
                .hasContent(
                        "{\"site_name\":\"a\",\"total\":1,\"all\":[{\"at\":\"1970-01-01T00:00:00Z\"}],\"notes\":[]}");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }
}
