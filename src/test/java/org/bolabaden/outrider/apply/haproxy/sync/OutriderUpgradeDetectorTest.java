package org.bolabaden.outrider.apply.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutriderUpgradeDetectorTest {
    @TempDir
    Path state;

    @Test
    void itIsKnownByItsStateUntilThisOneHasRun() throws IOException {
        assertThat(OutriderUpgradeDetector.ranHere(state)).as("nobody ran here").isFalse();

        Files.createDirectory(state.resolve("registry"));
        assertThat(OutriderUpgradeDetector.ranHere(state)).isTrue();

        OutriderUpgradeDetector.mark(state);
        OutriderUpgradeDetector.mark(state);
        assertThat(OutriderUpgradeDetector.ranHere(state)).isFalse();
    }
}
