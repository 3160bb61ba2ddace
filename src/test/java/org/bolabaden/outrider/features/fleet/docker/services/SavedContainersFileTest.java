package org.bolabaden.outrider.features.fleet.docker.services;

import java.nio.file.Path;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes' containers of the releases are read whole. */
class SavedContainersFileTest {
    @TempDir
    Path scratch;

    @Test
    void containersAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "containers.json",
                scratch,
                (from, to) -> SavedContainersFile.read(from).write(to));
    }
}
