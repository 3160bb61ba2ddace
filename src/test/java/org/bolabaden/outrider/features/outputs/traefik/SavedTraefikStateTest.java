package org.bolabaden.outrider.features.outputs.traefik;

import java.nio.file.Path;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The facts about Traefik of the releases are read whole. */
class SavedTraefikStateTest {
    @TempDir
    Path scratch;

    @Test
    void theFactsAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "traefik.json",
                scratch,
                (from, to) -> SavedTraefikState.read(from).write(to));
    }
}
