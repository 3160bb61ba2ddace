package org.bolabaden.outrider.core.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.Percent;

/**
 * The ramp of a backend that recovered: a tenth of its weight at once, then as much more at each tenth of the time, all
 * of it when the time is over. HAProxy's {@code slowstart} does the same for servers whose own check brings them up.
 *
 * @param time from recovery to the full weight
 */
record SlowStart(Duration time) {
    private static final int STEPS = 10;
    private static final int FIRST = 10;

    /** Returns the share of its weight that a recovered backend has at that instant. */
    Percent share(Instant recovered, Instant now) {
        long step = step(recovered, now);
        return step >= STEPS ? Percent.FULL : new Percent(FIRST + (int) step * (100 - FIRST) / STEPS);
    }

    /** Returns when the backend's share grows next; empty once it has its full weight. */
    Optional<Instant> nextStep(Instant recovered, Instant now) {
        long step = step(recovered, now);
        // The time is rounded up, so that the step has really come when the plan is made.
        return step >= STEPS
                ? Optional.empty()
                : Optional.of(recovered.plusNanos((time.toNanos() * (step + 1) + STEPS - 1) / STEPS));
    }

    /**
     * Returns which step of slow start a recovered backend has reached. A recovery in the future means that the clock
     * was set back, and gives the last step: full weight.
     */
    private long step(Instant recovered, Instant now) {
        Duration up = Duration.between(recovered, now);
        return up.isNegative() || up.compareTo(time) >= 0 ? STEPS : up.toNanos() * STEPS / time.toNanos();
    }
}
