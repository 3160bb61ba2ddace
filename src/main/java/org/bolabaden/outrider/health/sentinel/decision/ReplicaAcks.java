package org.bolabaden.outrider.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.health.sentinel.replies.RedisRole;

/**
 * Tells from a primary's responses to {@code ROLE} for how long no replica has acknowledged its writes. Replicas
 * acknowledge once a second. All times are those of requests that were answered, so a pause of this process counts for
 * nothing. Pure.
 *
 * @param acknowledged the highest offset that a replica has acknowledged; -1: the primary has no replica
 * @param waitingSince since when writes have waited without any acknowledgement; empty: none waits
 * @param overdueSince since when the next acknowledgement has been due; empty: it is not
 * @param overdueResponses how many further responses have shown that
 * @param asked when the last response was asked for
 */
record ReplicaAcks(
        long acknowledged,
        Optional<Instant> waitingSince,
        Optional<Instant> overdueSince,
        int overdueResponses,
        Instant asked) {
    static final ReplicaAcks NONE = new ReplicaAcks(-1, Optional.empty(), Optional.empty(), 0, Instant.EPOCH);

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

    ReplicaAcks after(RedisRole.Offsets offsets, Instant at) {
        if (offsets.acknowledged() >= offsets.written()) {
            return new ReplicaAcks(offsets.acknowledged(), Optional.empty(), Optional.empty(), 0, at);
        }
        if (offsets.acknowledged() > acknowledged || waitingSince.isEmpty()) {
            return new ReplicaAcks(offsets.acknowledged(), Optional.of(at), Optional.empty(), 0, at);
        }
        boolean due = !at.isBefore(waitingSince.get().plus(DUE));
        return new ReplicaAcks(
                offsets.acknowledged(),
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
