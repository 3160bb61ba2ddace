package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drawn edits, deletions, missed runs and interruptions on three nodes. No edit is lost or undone, and one further run
 * leaves each node with all of a change or with none of it.
 */
class LongApplies {
    private static final long SEED = Long.getLong("outrider.applies.seed", 1);
    private static final int ROUNDS = Integer.getInteger("outrider.applies.rounds", 100);
    private static final Optional<String> FAULTY_RELEASE = Optional.of("19d3e08");

    @TempDir
    Path directory;

    @Test
    void noEditIsLostAndNoNodeKeepsABadOne() throws IOException {
        try (AppliedFleet fleet = new AppliedFleet(directory, Optional.empty())) {
            DrawnApplies drawn = new DrawnApplies(fleet, SEED);
            for (int round = 0; round < ROUNDS; round++) {
                drawn.anyRound();
            }
            drawn.converge();
        }
    }

    @Test
    void theRoundsFindThatAReleasePutsADeletedFileBack() throws IOException {
        try (AppliedFleet fleet = new AppliedFleet(directory, FAULTY_RELEASE)) {
            // With most other seeds, the same fault first shows as a needless conflict.
            DrawnApplies drawn = new DrawnApplies(fleet, 6);
            assertThatThrownBy(() -> {
                        for (int round = 0; round < 20; round++) {
                            drawn.wholeRun();
                        }
                    })
                    .hasMessageContaining("has the deleted file");
        }
    }

    @Test
    void theRoundsFindThatAReleaseForgetsTheWayBack() throws IOException {
        try (AppliedFleet fleet = new AppliedFleet(directory, FAULTY_RELEASE)) {
            DrawnApplies drawn = new DrawnApplies(fleet, 1);
            assertThatThrownBy(() -> {
                        for (int round = 0; round < 20; round++) {
                            drawn.badEdit();
                        }
                    })
                    .hasMessageContaining("keeps a bad edit");
        }
    }
}
