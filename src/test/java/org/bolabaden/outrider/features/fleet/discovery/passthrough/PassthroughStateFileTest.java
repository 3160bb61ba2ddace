package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leases of the releases are read whole. */
class PassthroughStateFileTest {
    @TempDir
    Path scratch;

    @Test
    void leasesAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "passed.json",
                scratch,
                (from, to) -> PassthroughStateFile.in(to)
                        .write(PassthroughStateFile.in(from).read()));
    }

    @Test
    void anInvalidLeaseIsLeftOutAndTheOthersStay() throws IOException {
        Files.writeString(PassthroughStateFile.in(scratch).path(), """
                {"granted": [{"host": "a`)", "port": 443, "node": "alder"}, {"host": "a.test", "node": "alder"},
                  {"host": "a.test", "port": 443, "node": "a b"}, {"host": "a.test", "port": {}, "node": "alder"},
                  {"host": "b.test", "port": 443, "node": "alder", "id": 7, "depth": 9}]}
                """);

        assertThat(PassthroughStateFile.in(scratch).read().leases().granted())
                .containsExactly(new PassthroughLease(new PassthroughName("b.test", 443), new NodeName("alder"), 7, 2));
    }
}
