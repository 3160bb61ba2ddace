package org.bolabaden.outrider.features.fleet.holders;

import java.time.Instant;
import java.util.Comparator;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;

/**
 * The stored place of one claim in the line for its host name. Of rivals that access control and priorities do not tell
 * apart, the first holds the name. Like a {@link HolderRecord}, every node keeps it and tells it on, and the higher
 * term is right. Immutable.
 *
 * @param term counts the ranks that the claim has had; 0 until its own node has heard the peers and confirmed it
 * @param since the earlier one goes first. It has the form of a time, since the later steps read it as the claim's age
 * @param ended true if the claim has left the line, and joins it anew when it returns
 */
public record ClaimRank(Of claim, long term, Instant since, boolean ended) {

    private static final Comparator<ClaimRank> NEWER = Comparator.comparingLong(ClaimRank::term)
            .thenComparing(ClaimRank::ended)
            .thenComparing(ClaimRank::since, Comparator.reverseOrder());

    /**
     * One node's claim.
     *
     * @param id tells the claim from the others of its node
     */
    public record Of(NodeName node, String id) {
        static final Comparator<Of> ORDER = Comparator.comparing(Of::node).thenComparing(Of::id);

        public Of(RouteClaim claim) {
            this(claim.node(), claim.id());
        }
    }

    /** Returns the first rank that a claim's own node gives it. */
    public static ClaimRank first(Of claim, Instant since) {
        return new ClaimRank(claim, 1, since, false);
    }

    /** A node that has lost its state counts from the first term again, so within a term the earlier rank is right. */
    ClaimRank merge(ClaimRank other) {
        return NEWER.compare(this, other) >= 0 ? this : other;
    }

    /** Returns the claim confirmed at that rank. */
    ClaimRank at(Instant next) {
        return term > 0 && !ended && since.equals(next) ? this : new ClaimRank(claim, term + 1, next, false);
    }

    ClaimRank end() {
        return new ClaimRank(claim, term, since, true);
    }
}
