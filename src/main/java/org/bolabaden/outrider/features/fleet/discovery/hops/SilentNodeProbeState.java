package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConnectOutcome;

/**
 * What the connections to a node have shown since its Outrider fell silent. Immutable and pure.
 *
 * @param lastAlive when the node was last known to be alive
 * @param failures how many connections in a row have failed
 */
record SilentNodeProbeState(Instant lastAlive, int failures) {
    static final Duration WHILE_CERTAIN = Duration.ofSeconds(5);

    private static final Duration WHILE_DOUBTING = Duration.ofSeconds(1);
    private static final int FALL = 2;

    SilentNodeProbeState after(ConnectOutcome outcome, NodeLivenessProbeTarget target, Instant now) {
        boolean alive = outcome == ConnectOutcome.ACCEPTED || (outcome == ConnectOutcome.REFUSED && target.hostOnly());
        return alive
                ? new SilentNodeProbeState(now, 0)
                : new SilentNodeProbeState(lastAlive, Math.min(failures + 1, FALL));
    }

    boolean isDead() {
        return failures == FALL;
    }

    /** Returns the time from the start of the last connection to the start of the next. */
    Duration pause() {
        return failures == 1 ? WHILE_DOUBTING : WHILE_CERTAIN;
    }
}
