package org.bolabaden.outrider.fleet.routing.reports;

import java.time.Instant;
import java.util.Optional;

/**
 * The part {@code ages} of a node's report, which only a node of 0.7.0 reads.
 *
 * @param begun when the node began without state; it says so for ten minutes
 */
public record HostOwnershipTimestampReport(Optional<Instant> begun) {

    /** The report of a node that has its state. */
    public static final HostOwnershipTimestampReport NONE = new HostOwnershipTimestampReport(Optional.empty());
}
