package org.bolabaden.outrider.fleet.discovery.advertised;

import java.nio.file.Path;
import org.bolabaden.outrider.fleet.discovery.DeadNodesAndPoolsStateFile;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes' offers and the owners of names are written as the releases wrote them. */
class StoredOffersTest {
    @TempDir
    Path scratch;

    @Test
    void offersAreWrittenBackUnchanged() throws Exception {
        StoredFiles.assertReleasedAreWrittenBack(
                "discovered.json",
                scratch,
                (from, to) -> AdvertisedRoutesFile.in(to)
                        .write(AdvertisedRoutesFile.in(from).read()));
    }

    @Test
    void ownersAreWrittenBackUnchanged() throws Exception {
        StoredFiles.assertReleasedAreWrittenBack(
                "owners.json",
                scratch,
                (from, to) -> DeadNodesAndPoolsStateFile.read(from).write(to));
    }
}
