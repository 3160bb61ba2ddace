package org.bolabaden.outrider.features.fleet.peers;

import java.nio.file.Path;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredMembersTest {
    @Test
    void theMembersAndRemovalsOfTheReleasesAreReadWhole(@TempDir Path scratch) throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "members.json", scratch, (from, to) -> new MemberListFile(to).write(new MemberListFile(from).read()));
    }
}
