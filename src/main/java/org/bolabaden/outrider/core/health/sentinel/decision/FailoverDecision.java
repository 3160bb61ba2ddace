package org.bolabaden.outrider.core.health.sentinel.decision;

import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.support.names.Endpoint;

/** The outcome of deciding on a service's primary. Each outcome gives its reason in one line for operators. */
public sealed interface FailoverDecision {
    String reason();

    /** The primary stays unchanged. */
    record Keep(String reason) implements FailoverDecision {}

    /** The primary stays unchanged, and a majority of the Sentinels names it at this epoch. */
    record Confirm(Epoch epoch, String reason) implements FailoverDecision {}

    /**
     * This server is the only primary from now on.
     *
     * @param byVotes true if no majority of the Sentinels names it at that epoch yet
     */
    record Offer(Endpoint primary, Epoch epoch, boolean byVotes, String reason) implements FailoverDecision {}

    /** The decision to use no primary: the old one was replaced at this epoch, and no new one is proven yet. */
    record Depose(Epoch epoch, String reason) implements FailoverDecision {}
}
