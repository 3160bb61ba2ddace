package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;

/**
 * Tells from a primary's responses to {@code ROLE} for how long too few replicas have acknowledged its writes. Replicas
 * acknowledge once a second. All times are those of requests that were answered, so a pause of this process counts for
 * nothing. Pure.
 *
 * @param acknowledged the highest offset that enough replicas have acknowledged; -1: the primary has too few
 * @param ahead when each higher offset was first seen
 * @param waitingSince since when writes have waited without any acknowledgement; empty: none waits
 * @param overdueSince since when the next acknowledgement has been due; empty: it is not
 * @param overdueResponses how many further responses have shown that
 * @param asked when the last response was asked for
 */
record ReplicaAcks(
        long acknowledged,
        Map<Long, Instant> ahead,
        Optional<Instant> waitingSince,
        Optional<Instant> overdueSince,
        int overdueResponses,
        Instant asked) {
    static final ReplicaAcks NONE = new ReplicaAcks(-1, Map.of(), Optional.empty(), Optional.empty(), 0, Instant.EPOCH);

    // After this wait, the replicas' next acknowledgement counts as overdue. They acknowledge once a second and the
    // primary is polled every 200 ms, so the fifth poll normally shows it.
    private static final Duration DUE = Duration.ofMillis(900);
    // How many further ROLE responses must confirm that the replicas' acknowledgement is overdue. Counting responses
    // protects a busy machine: fast polling (25 ms) starts only once the Sentinels are queried too, so if that query is
    // late, so is the conclusion that this node is cut off.
    private static final int ENOUGH = 5;
    // Requests are further apart than this only if this process was paused. The Sentinels were not asked either then,
    // so the count begins anew.
    private static final Duration PAUSE = Duration.ofMillis(700);

    /**
     * Takes the next response.
     *
     * @param needed how many replicas are enough
     */
    ReplicaAcks after(RedisRole.Offsets offsets, int needed, Instant at) {
        long reached = offsets.acknowledgedBy(needed);
        Map<Long, Instant> higher = new HashMap<>();
        for (long offset : offsets.acknowledged()) {
            if (offset > reached) {
                higher.put(offset, ahead.getOrDefault(offset, at));
            }
        }
        if (reached >= offsets.written()) {
            return new ReplicaAcks(reached, higher, Optional.empty(), Optional.empty(), 0, at);
        }
        if (reached > acknowledged || waitingSince.isEmpty()) {
            // When a near replica overtakes one that is cut off, the latter's last acknowledgement is no news.
            Instant since = waitingSince.isEmpty() ? at : ahead.getOrDefault(reached, at);
            return new ReplicaAcks(reached, higher, Optional.of(since), Optional.empty(), 0, at);
        }
        boolean due = !at.isBefore(waitingSince.get().plus(DUE));
        return new ReplicaAcks(
                reached,
                higher,
                waitingSince,
                overdueSince.isEmpty() && due ? Optional.of(at) : overdueSince,
                overdueSince.isPresent() && at.isBefore(asked.plus(PAUSE)) ? Math.min(overdueResponses + 1, ENOUGH) : 0,
                at);
    }

    /** Returns true if the replicas' acknowledgement has been overdue for at least the given time. */
    boolean overdueFor(Duration time) {
        return overdueResponses >= ENOUGH
                && overdueSince
                        .filter(since -> !asked.isBefore(since.plus(time)))
                        .isPresent();
    }
}
