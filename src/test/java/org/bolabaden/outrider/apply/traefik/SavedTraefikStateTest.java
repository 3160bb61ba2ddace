package org.bolabaden.outrider.apply.traefik;

import java.nio.file.Path;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The facts about Traefik are written as the releases wrote them. */
class SavedTraefikStateTest {
    @TempDir
    Path scratch;

    @Test
    void theFactsAreWrittenBackUnchanged() throws Exception {
        StoredFiles.assertReleasedAreWrittenBack(
                "traefik.json",
                scratch,
                (from, to) -> SavedTraefikState.read(from).write(to));
    }
}
