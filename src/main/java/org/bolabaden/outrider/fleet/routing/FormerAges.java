package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.discovery.offers.OfferHistory;
import org.bolabaden.outrider.fleet.discovery.offers.RememberedAge;

/**
 * The ages that a node's claims had before it lost its state. Immutable.
 *
 * @param begun when the node began without state, by its own clock; it tells one loss from the next
 * @param since the former ages, by {@code ClaimAge.claim()}
 * @param until a claim that begins later is a new one
 */
record FormerAges(Instant begun, Map<String, Instant> since, Instant until) {

    /** Notes a loss that this node learns of now. */
    static FormerAges of(Instant begun, Instant now) {
        return new FormerAges(begun, Map.of(), now.plus(OfferHistory.KEPT));
    }

    /** Returns the age that counts for a claim which its node dates from that time. */
    Instant of(String claim, Instant told) {
        Instant former = since.getOrDefault(claim, told);
        return former.isBefore(told) && told.isBefore(until) ? former : told;
    }

    /** Adds these ages. Of two for one claim, the older counts. */
    FormerAges with(Stream<RememberedAge> ages) {
        Map<String, Instant> all = new HashMap<>(since);
        ages.forEach(age -> all.merge(age.claim(), age.since(), BinaryOperator.minBy(Comparator.naturalOrder())));
        return new FormerAges(begun, all, until);
    }

    boolean isRecent(Instant now) {
        return now.isBefore(until);
    }
}
