package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The other nodes whose Outrider is heard, and those whose Outrider is silent. A node in neither group is not judged
 * yet.
 *
 * @param silent the silent nodes, each with the time at which it was last heard
 */
public record PeerContact(Set<NodeName> heard, Map<NodeName, Instant> silent) {
    static final PeerContact UNKNOWN = new PeerContact(Set.of(), Map.of());
}
