package org.bolabaden.outrider.core.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.bolabaden.outrider.core.haproxy.traffic.DryRunObserver;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DryRunObservationStoreTest {
    @Test
    void whatWasOngoingAtAKillIsListedOnceAsInterruptedInItsPeriod(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("observing.json"), """
        {"format": 1, "observations": [
          {"kind": "slow", "state": "ongoing", "server": "web/one", "began": "1970-01-01T00:00:10Z", "seconds": 5}]}
        """);
        for (int start = 0; start < 2; start++) {
            DryRunObservationStore kept = new DryRunObservationStore(directory, new DryRunObserver());
            kept.write(Instant.ofEpochSecond(60), false);

            assertThat(kept.since(Instant.ofEpochSecond(14)))
                    .extracting(Observation::state)
                    .containsExactly(Observation.Progress.INTERRUPTED);
            assertThat(kept.since(Instant.ofEpochSecond(16))).isEmpty();
        }
    }
}
