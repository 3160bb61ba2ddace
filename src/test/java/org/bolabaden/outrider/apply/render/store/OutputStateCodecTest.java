package org.bolabaden.outrider.apply.render.store;

import java.nio.file.Path;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An output's record is written as the releases wrote it. */
class OutputStateCodecTest {
    @TempDir
    Path scratch;

    @Test
    void aRecordIsWrittenBackUnchanged() throws Exception {
        StoredFiles.assertReleasedAreWrittenBack("record.json", scratch, (from, to) -> {
            Path file = from.resolve("record.json");
            OutputStateCodec.write(
                    to.resolve("record.json"),
                    Path.of(Released.json(file).path("path").asText()),
                    OutputStateCodec.read(file));
        });
    }
}
