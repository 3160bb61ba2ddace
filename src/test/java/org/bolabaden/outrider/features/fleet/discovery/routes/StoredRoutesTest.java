package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.nio.file.Path;
import org.bolabaden.outrider.features.fleet.discovery.OwnersFile;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes' routes and the owners of names of the releases are read whole. */
class StoredRoutesTest {
    @TempDir
    Path scratch;

    @Test
    void routesAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "discovered.json",
                scratch,
                (from, to) ->
                        NodeRoutesFile.in(to).write(NodeRoutesFile.in(from).read()));
    }

    @Test
    void ownersAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "owners.json", scratch, (from, to) -> OwnersFile.read(from).write(to));
    }
}
