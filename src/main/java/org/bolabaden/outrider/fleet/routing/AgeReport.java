package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.fleet.discovery.offers.RememberedAge;

/**
 * The part of a node's report that lets the ages of claims survive a lost state directory: see {@link FleetAges}.
 *
 * @param begun when the node began without state; it says so for ten minutes
 * @param remembered the ages that it remembers for its peers
 */
public record AgeReport(Optional<Instant> begun, List<RememberedAge> remembered) {

    /** The report of a node that has nothing to say about ages, or of an earlier release. */
    public static final AgeReport NONE = new AgeReport(Optional.empty(), List.of());

    public AgeReport {
        remembered = List.copyOf(remembered);
    }
}
