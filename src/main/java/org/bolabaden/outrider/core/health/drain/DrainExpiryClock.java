package org.bolabaden.outrider.core.health.drain;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The clock that the ends of a node's drains refer to. A node that has a drain with an end tells its peers what its
 * clock shows, and each peer moves the ends by the difference to its own clock. So the drain ends on time there even if
 * the node that made it is switched off by then.
 *
 * @param shown that node's time when it reported the drains; empty once the ends go by this node's clock
 * @param moved how much later the ends are here than that node said
 */
public record DrainExpiryClock(Optional<Instant> shown, Duration moved) {
    /** The value for drains whose expiry times are already in this node's time, with no correction for clock skew. */
    public static final DrainExpiryClock OURS = new DrainExpiryClock(Optional.empty(), Duration.ZERO);

    /** A report may be some seconds old when it arrives, so a smaller difference says nothing about the clocks. */
    static final Duration TOLERANCE = Duration.ofSeconds(5);

    /** Creates the clock for a report of drains, from the reporting node's present time. */
    public static DrainExpiryClock showing(Instant time) {
        return new DrainExpiryClock(Optional.of(time), Duration.ZERO);
    }

    /**
     * Works out how far a peer's drain ends must be shifted. The earlier shift stays while it is near enough, so that
     * the ends do not change with each report.
     */
    DrainExpiryClock comparedWith(Instant now, DrainExpiryClock earlier) {
        Duration behind =
                Duration.ofSeconds(Duration.between(shown.orElse(now), now).toSeconds());
        if (isNegligible(behind.minus(earlier.moved))) {
            return new DrainExpiryClock(Optional.empty(), earlier.moved);
        }
        return isNegligible(behind) ? OURS : new DrainExpiryClock(Optional.empty(), behind);
    }

    static boolean isNegligible(Duration difference) {
        return difference.abs().compareTo(TOLERANCE) <= 0;
    }
}
