package org.bolabaden.outrider.features.fleet.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * The one rule for how long a node goes on reporting what has stopped, by any kind of label. So long its clients are
 * refused and get no other application, its access control holds, and it keeps its rank.
 *
 * @param awaited the ids of the claims that stay for any time, because their name is down or a holder needs them
 * @param held the rules whose requests a redeploy holds. Their routes do not count as stopped, since a stopped one
 *     leaves its requests to the other paths of its host
 */
public record StoppedContainerClaimRetention(Set<String> awaited, Set<String> held, Instant now) {

    /** Long enough for a reboot, or for an update that pulls its image. */
    private static final Duration KEPT = Duration.ofMinutes(10);

    /** Returns true if a claim that stopped at that time stays. */
    public boolean keeps(String id, Instant gone) {
        return awaited.contains(id) || !isOver(gone, now);
    }

    /** Returns true if what went at that time is no longer expected back. */
    public static boolean isOver(Instant gone, Instant now) {
        return !gone.plus(KEPT).isAfter(now);
    }
}
