package org.bolabaden.outrider.discovery;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.registry.NodeName;

/**
 * Which of the other Outriders are heard. Of a node that is in neither part, this node cannot tell yet.
 *
 * @param silent each with the time at which it was heard last
 */
public record NodeContact(Set<NodeName> heard, Map<NodeName, Instant> silent) {
    static final NodeContact UNKNOWN = new NodeContact(Set.of(), Map.of());
}
