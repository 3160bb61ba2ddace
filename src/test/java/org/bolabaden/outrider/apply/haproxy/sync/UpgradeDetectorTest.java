package org.bolabaden.outrider.apply.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradeDetectorTest {
    @TempDir
    Path state;

    @Test
    void itIsKnownByItsStateUntilThisOneHasRun() throws IOException {
        assertThat(UpgradeDetector.ranHere(state)).as("nobody ran here").isFalse();

        Files.createDirectory(state.resolve("registry"));
        assertThat(UpgradeDetector.ranHere(state)).isTrue();

        UpgradeDetector.mark(state);
        UpgradeDetector.mark(state);
        assertThat(UpgradeDetector.ranHere(state)).isFalse();
    }
}
