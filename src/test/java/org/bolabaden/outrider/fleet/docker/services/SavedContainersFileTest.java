package org.bolabaden.outrider.fleet.docker.services;

import java.nio.file.Path;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes' containers are written as the releases wrote them. */
class SavedContainersFileTest {
    @TempDir
    Path scratch;

    @Test
    void containersAreWrittenBackUnchanged() throws Exception {
        StoredFiles.assertReleasedAreWrittenBack(
                "containers.json",
                scratch,
                (from, to) -> SavedContainersFile.read(from).write(to));
    }
}
