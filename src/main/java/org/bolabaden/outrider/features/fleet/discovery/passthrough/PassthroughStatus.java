package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * What happens to the connections for one passthrough name at this node.
 *
 * @param rule the rule of these connections
 * @param nodes the nodes that have the name, in the order of preference
 * @param servedBy the node that gets the connections; empty if none does
 * @param reason why no node gets them, with the remedy; otherwise empty
 */
public record PassthroughStatus(
        PassthroughName name,
        PassthroughRoute.Kind kind,
        String rule,
        List<NodeName> nodes,
        Optional<NodeName> servedBy,
        String reason) {}
