package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * What the {@link TraefikReachabilityMonitor} knows of one edge. Immutable and pure.
 *
 * @param connection how the last attempt to connect has ended; empty if none was made
 * @param misses how many attempts to connect have failed in a row
 * @param failures the recent results of the ClientHellos
 */
public record TraefikReachability(Optional<ConnectOutcome> connection, int misses, ConsecutiveProbeFailures failures) {
    static final TraefikReachability UNKNOWN =
            new TraefikReachability(Optional.empty(), 0, ConsecutiveProbeFailures.NONE);

    private static final int MISSES_UNTIL_DOWN = 2;

    TraefikReachability afterConnection(ConnectOutcome outcome) {
        int more = outcome == ConnectOutcome.ACCEPTED ? 0 : Math.min(misses + 1, MISSES_UNTIL_DOWN);
        return new TraefikReachability(Optional.of(outcome), more, failures);
    }

    TraefikReachability afterHello(ProbeResult result) {
        return new TraefikReachability(connection, misses, failures.after(result));
    }

    /** Returns this state without the results of a kind of check that is no longer made, since they would go stale. */
    TraefikReachability keeping(boolean connected, boolean probed) {
        return new TraefikReachability(
                connected ? connection : Optional.empty(),
                connected ? misses : 0,
                probed ? failures : ConsecutiveProbeFailures.NONE);
    }

    /**
     * Returns true if the edge is known to take no connection. Failed hello probes do not show that, because their
     * timeout is the user's and may be shorter than a round trip.
     */
    boolean isDown() {
        return misses >= MISSES_UNTIL_DOWN && !failures.passes();
    }
}
