package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.time.Instant;

/**
 * The presumed state of this node's link to the other hosts; every state is a type.
 *
 * <pre>
 *              a silent failure            a backend is suspected, and 1 s without a response
 *  Working ─────────────────────► Probing ─────────────────────────────────────────────────► Isolated
 *     ▲                              │                                                           │
 *     └──────────────────────────────┴───────────────── a host answered ─────────────────────────┘
 * </pre>
 */
sealed interface NodeConnectivityState {
    /**
     * How long no other host may answer before this node counts as cut off. It is twice the timeout for
     * {@link ReachabilityTargets}, so every living host has answered by then.
     */
    Duration TIMEOUT = Duration.ofSeconds(1);

    /** Nothing suggests that this node's link is broken. */
    record Working() implements NodeConnectivityState {}

    /**
     * A backend does not answer, and other hosts are being probed to learn whether this node's network works.
     *
     * @param since no host has answered since this time
     */
    record Probing(Instant since) implements NodeConnectivityState {}

    /**
     * No other host answers.
     *
     * @param since no host has answered since this time
     */
    record Isolated(Instant since) implements NodeConnectivityState {}

    /** Returns the state after a check of another host got no response. */
    default NodeConnectivityState silent(Instant now, boolean suspected) {
        return switch (this) {
            case Working _ -> new Probing(now);
            case Probing(Instant since) when suspected && !now.isBefore(since.plus(TIMEOUT)) -> new Isolated(since);
            case Probing _, Isolated _ -> this;
        };
    }

    /** Returns the state after another host answered. A response to a check from before the silence proves nothing. */
    default NodeConnectivityState heard(ReachabilityEvidence evidence) {
        return switch (this) {
            case Probing(Instant since) when evidence.sentAt().isBefore(since) -> this;
            case Isolated(Instant since) when evidence.sentAt().isBefore(since) -> this;
            case Working _, Probing _, Isolated _ -> new Working();
        };
    }
}
