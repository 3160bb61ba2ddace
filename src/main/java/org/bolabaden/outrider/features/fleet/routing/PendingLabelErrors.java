package org.bolabaden.outrider.features.fleet.routing;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/**
 * The faults of this node's labels, each with the time at which it was first found. Docker and Traefik learn of a
 * change one after the other, and Traefik's providers start in any order. So a fault counts only once it has lasted.
 * Immutable and pure.
 */
record PendingLabelErrors(Map<SiteRequestPathFault, Instant> since) {

    static final PendingLabelErrors NONE = new PendingLabelErrors(Map.of());

    // By default Traefik collects changes for 2 s before it loads them.
    private static final Duration LASTING = Duration.ofSeconds(4);

    /** Takes the faults that are present now. */
    PendingLabelErrors after(List<SiteRequestPathFault> present, Instant now) {
        Map<SiteRequestPathFault, Instant> next = new LinkedHashMap<>();
        present.forEach(fault -> next.put(fault, since.getOrDefault(fault, now)));
        return new PendingLabelErrors(next);
    }

    List<SiteRequestPathFault> at(Instant now) {
        return since.entrySet().stream()
                .filter(fault -> Duration.between(fault.getValue(), now).abs().compareTo(LASTING) >= 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}
