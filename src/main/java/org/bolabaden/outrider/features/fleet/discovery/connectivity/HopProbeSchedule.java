package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * Decides which result of the test connections to another node is used, and when the next test is due. Pure.
 *
 * <p>A better result counts at once. A worse one has to repeat itself, since a Traefik that starts has none of
 * Outrider's routers for a moment. A node that does not answer changes nothing: its containers are judged by their
 * checks.
 *
 * @param result the result that counts; empty if there is none yet
 * @param doubts how many results in a row were worse than that
 * @param misses how many tries in a row had no response or failed a part of the test
 */
record HopProbeSchedule(Optional<HopProbeResult> result, int doubts, int misses) {
    // How many worse results in a row it takes to discard a good connection test result. Few are enough if Outrider's
    // test routers responded. If they did not, Traefik may not have loaded them yet, which can take 2 s.
    private static final int CLEAR_DOUBTS = 2;
    private static final int UNCLEAR_DOUBTS = 10;
    private static final int QUICK_TRIES = 12;
    private static final Backoff WHILE_FAILING = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(30));
    private static final Duration DOUBTING = Duration.ofMillis(500);
    private static final Duration WHILE_PASSING = Duration.ofSeconds(10);
    private static final Duration WHILE_LOGGED = Duration.ofMinutes(5);

    static HopProbeSchedule of(Optional<HopProbeResult> result) {
        return new HopProbeSchedule(result, 0, 0);
    }

    /**
     * Returns the schedule after one more connection test.
     *
     * @param found the result; empty if the node did not answer
     * @param wantsProxy whether both nodes are set up for the PROXY hop
     */
    HopProbeSchedule after(Optional<HopProbeResult> found, boolean wantsProxy) {
        if (found.isEmpty()) {
            return new HopProbeSchedule(result, 0, misses + 1);
        }
        HopProbeResult seen = found.get();
        boolean doubted = result.filter(seen::isWorseThan).isPresent()
                && doubts + 1 < (seen.atEntryPoint() ? CLEAR_DOUBTS : UNCLEAR_DOUBTS);
        if (doubted) {
            return new HopProbeSchedule(result, doubts + 1, misses);
        }
        boolean passing = seen.atEntryPoint() && seen.asNode() && (seen.carries() || !wantsProxy);
        return new HopProbeSchedule(found, 0, passing ? 0 : misses + 1);
    }

    /**
     * Returns the time until the next connection test. While tests fail, it doubles up to a limit after some quick
     * retries.
     *
     * @param quiet whether the other node's Traefik logs nothing for a test
     */
    Duration pause(boolean quiet) {
        if (doubts > 0) {
            return DOUBTING;
        }
        if (misses == 0) {
            return quiet ? WHILE_PASSING : WHILE_LOGGED;
        }
        return WHILE_FAILING.after(misses - QUICK_TRIES + 1);
    }
}
