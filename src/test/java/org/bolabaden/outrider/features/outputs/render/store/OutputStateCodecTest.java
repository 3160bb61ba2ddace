package org.bolabaden.outrider.features.outputs.render.store;

import java.nio.file.Path;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The releases' records of outputs are read whole. */
class OutputStateCodecTest {
    @TempDir
    Path scratch;

    @Test
    void aRecordIsReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole("record.json", scratch, (from, to) -> {
            Path file = from.resolve("record.json");
            OutputStateCodec.write(
                    to.resolve("record.json"),
                    Path.of(Released.json(file).path("path").asText()),
                    OutputStateCodec.read(file));
        });
    }
}
