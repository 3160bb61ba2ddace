package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The latest decision about a service's primary, which is saved across restarts.
 *
 * @param primary the primary that was offered last; empty if none was, or if it was deposed
 * @param epoch the latest epoch at which a decision was made
 * @param since when the primary was offered
 * @param byVotes true if no majority of the Sentinels names the primary at that epoch yet: it was chosen by their
 *     votes, or its predecessor gave way to it
 * @param proof the evidence for the decision
 * @param stale the former primaries that have not been seen as replicas since, each with its last epoch. They lack the
 *     later writes.
 */
public record LastPrimaryDecision(
        Optional<Endpoint> primary,
        Epoch epoch,
        Instant since,
        boolean byVotes,
        String proof,
        Map<Endpoint, Epoch> stale) {
    /** The state before any primary is known. */
    public static final LastPrimaryDecision NONE = new LastPrimaryDecision(
            Optional.empty(), Epoch.ZERO, Instant.EPOCH, false, "no Sentinel has responded yet", Map.of());

    public LastPrimaryDecision {
        stale = Map.copyOf(stale);
    }

    boolean is(Endpoint candidate) {
        return candidate.equals(primary.orElse(null));
    }

    /** Returns true if no decision about the primary was ever made. */
    public boolean isNew() {
        return primary.isEmpty() && epoch.equals(Epoch.ZERO);
    }

    static LastPrimaryDecision offering(Endpoint primary, Epoch epoch, Instant since, boolean byVotes, String proof) {
        return new LastPrimaryDecision(Optional.of(primary), epoch, since, byVotes, proof, Map.of());
    }

    /**
     * Returns the state after a change of primary. The former primary is remembered as stale, since it lacks the later
     * writes.
     */
    LastPrimaryDecision replaced(FailoverDecision.Offer offer, Instant now) {
        Map<Endpoint, Epoch> former = staleWithPresent();
        former.remove(offer.primary());
        return new LastPrimaryDecision(
                Optional.of(offer.primary()), offer.epoch(), now, offer.byVotes(), offer.reason(), former);
    }

    /** Returns this decision, confirmed by a majority of the Sentinels at the given epoch. */
    LastPrimaryDecision confirmed(Epoch at, String how) {
        return new LastPrimaryDecision(primary, at, since, false, how, stale);
    }

    /** Returns the state in which the service has no primary from the given epoch on. */
    LastPrimaryDecision deposed(Epoch at, Instant now, String why) {
        return new LastPrimaryDecision(Optional.empty(), at, now, false, why, staleWithPresent());
    }

    /** Returns a copy that no longer lists the former primaries that have caught up as replicas. */
    LastPrimaryDecision withoutStale(Predicate<Endpoint> caughtUp) {
        if (stale.isEmpty() || stale.keySet().stream().noneMatch(caughtUp)) {
            return this;
        }
        Map<Endpoint, Epoch> left = new HashMap<>(stale);
        left.keySet().removeIf(caughtUp);
        return new LastPrimaryDecision(primary, epoch, since, byVotes, proof, left);
    }

    private Map<Endpoint, Epoch> staleWithPresent() {
        Map<Endpoint, Epoch> former = new HashMap<>(stale);
        primary.ifPresent(present -> former.put(present, epoch));
        return former;
    }
}
