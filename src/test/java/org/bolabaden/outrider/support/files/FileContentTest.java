package org.bolabaden.outrider.support.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileContentTest {
    @TempDir
    Path directory;

    @Test
    void aFileOfAnotherEditorLosesNoLetter() throws IOException {
        String written = "global\n  # f\u00fcr alle Knoten\n";
        for (Charset saved : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
            Path file = Files.writeString(directory.resolve("haproxy.cfg"), written, saved);
            assertThat(FileContent.read(file).orElseThrow().text())
                    .as(saved.name())
                    .isEqualTo(written);
        }
    }
}
