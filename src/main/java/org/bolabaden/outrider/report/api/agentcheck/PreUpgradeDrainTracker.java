package org.bolabaden.outrider.report.api.agentcheck;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainTarget;
import org.bolabaden.outrider.health.drain.Drains;

/**
 * Tracks the drains that were in force when this release first started. The previous release sent {@code drain} to
 * HAProxy's agent checks, which only {@code ready} ends. So {@code ready} is sent for a minute after such a drain is
 * over. A file in the state directory records that no such drain is left. Use this class only on the event loop.
 */
final class PreUpgradeDrainTracker {
    private static final String FILE = "agent-check-by-weight";
    // A minute is long enough to reach every HAProxy, since an agent check runs every two seconds by default.
    private static final Duration LONG_ENOUGH = Duration.ofMinutes(1);

    private final Path done;
    private final Map<DrainTarget, Instant> over = new HashMap<>();
    private Drains left;

    private PreUpgradeDrainTracker(Path done, Drains left) {
        this.done = done;
        this.left = left;
    }

    /**
     * Starts to track the current drains, which an earlier release may have sent to HAProxy's agent checks as
     * {@code drain}. Tracks none if a marker file in the state directory says that all such drains are over.
     */
    static PreUpgradeDrainTracker at(Path stateDirectory, Drains inForce) {
        Path done = stateDirectory.resolve(FILE);
        PreUpgradeDrainTracker earlier = new PreUpgradeDrainTracker(done, Files.exists(done) ? Drains.NONE : inForce);
        earlier.settle();
        return earlier;
    }

    /**
     * Returns the drains from an earlier release that ended within the last minute. HAProxy's agent checks must be sent
     * {@code ready} for them.
     */
    Drains over(Drains inForce, Instant now) {
        if (left.isEmpty()) {
            return Drains.NONE;
        }
        Drains ended = Drains.NONE;
        for (Drain drain : left.all()) {
            DrainTarget target = drain.target();
            if (inForce.of(target).isPresent()) {
                over.remove(target);
            } else if (over.computeIfAbsent(target, first -> now)
                    .plus(LONG_ENOUGH)
                    .isBefore(now)) {
                left = left.without(target);
                settle();
            } else {
                ended = ended.with(drain);
            }
        }
        return ended;
    }

    private void settle() {
        if (left.isEmpty() && !Files.exists(done)) {
            try {
                Files.createFile(done);
            } catch (IOException later) {
                // Harmless: without the marker file, the next start again treats its drains as an earlier release's.
            }
        }
    }
}
