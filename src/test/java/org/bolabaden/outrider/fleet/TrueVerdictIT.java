package org.bolabaden.outrider.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The oracle's rule on verdicts, for a few faults and without its limit of time. {@link LongVerdicts} has both. */
class TrueVerdictIT {
    // A visitor's failure is known up to two seconds after he asked.
    private static final Duration TRUE_FOR = Duration.ofSeconds(5);

    @Test
    void afterAFaultANodeEitherServesItsVisitorsOrNoLongerSaysThatAllIsWell(@TempDir Path directory)
            throws IOException {
        try (WatchedFleet watched = new WatchedFleet(directory)) {
            // On a busy machine checks time out now and then, and damping would hold a backend for minutes.
            watched.fleet().nodes().forEach(node -> node.outrider().set("health_checks", "{timeout: 3s, flap: off}"));
            watched.fleet().start();
            watched.awaitWell();
            for (GeneratedFault fault : GeneratedFault.of(Long.getLong("outrider.verdicts.seed", 1), 2)) {
                try (FaultTrial trial = new FaultTrial(watched, fault)) {
                    Reports.eventually(() -> {
                        assertThat(trial.hasShown())
                                .as("%s has an effect", fault)
                                .isTrue();
                        assertThat(trial.lastUntruth()
                                        .map(FaultTrial.Untruth::afterTheFault)
                                        .orElse(Duration.ZERO))
                                .as(() -> fault + ": " + trial.lastUntruth())
                                .isLessThan(trial.age().minus(TRUE_FOR));
                    });
                }
            }
        }
    }
}
