package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A streak of unanswered checks of one remote backend, and whether any other host answered meanwhile. The isolation
 * guard lets such a streak take the backend down only if the network is known to have worked after the first check
 * ended and before the last one began. Otherwise one cut of this node's own link explains it all.
 *
 * <p>While no other host answers, the backend is suspected and its verdict stays. If a host answers a check made right
 * after the first failure, the network worked all along, and the streak counts. If a host only answers a much later
 * check, the network has come back, the earlier failures prove nothing, and the count starts again.
 *
 * @param since when the first unanswered check ended
 * @param worked when the network is first known to have worked after that; empty if no host has answered yet
 * @param before the verdict when the streak began
 */
record TimeoutStreak(Instant since, Optional<Instant> worked, BackendVerdict before) {
    /**
     * Other hosts are asked within this time after a failure: requests are batched for 50 ms, and a running check of
     * the host has to end first. With the default fall of 3 it never matters, because the last check begins later. With
     * a lower fall, a cut that ends within this time after a backend's first failure is taken for its death, and is
     * forgiven after {@code rise} checks.
     */
    static final Duration PROMPT = Duration.ofMillis(250);

    /** Says whether a streak of unanswered checks counts against the backend. */
    enum Weight {
        /** The network worked: the backend is to blame. */
        COUNTS,
        /** No other host has answered yet. */
        UNKNOWN,
        /** This node's network was down and came back, so the unanswered checks do not count against the backend. */
        WORTHLESS
    }

    static TimeoutStreak begun(Instant ended, BackendVerdict before) {
        return new TimeoutStreak(ended, Optional.empty(), before);
    }

    /** Adds evidence that the network works. A check that began before the first failure had ended proves nothing. */
    TimeoutStreak with(ReachabilityEvidence evidence) {
        return worked.isPresent() || evidence.sentAt().isBefore(since)
                ? this
                : new TimeoutStreak(since, Optional.of(evidence.worked()), before);
    }

    /**
     * Returns whether this streak of unanswered checks counts against the backend, which it does only if this node's
     * network worked meanwhile.
     *
     * @param lastBegan when the streak's last check started
     */
    Weight weight(Instant lastBegan) {
        if (worked.isEmpty()) {
            return Weight.UNKNOWN;
        }
        Instant prompt = since.plus(PROMPT);
        Instant latest = lastBegan.isAfter(prompt) ? lastBegan : prompt;
        return worked.get().isAfter(latest) ? Weight.WORTHLESS : Weight.COUNTS;
    }
}
