package org.bolabaden.outrider.discovery.passthrough;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.registry.NodeName;

/**
 * What becomes of the connections for one name at this node.
 *
 * @param rule which connections these are
 * @param nodes that have the name, the first choice first
 * @param servedBy the node that gets them; empty: none does
 * @param reason why none does, with the remedy; else empty
 */
public record PassedName(
        SniName name,
        NameClaim.Kind kind,
        String rule,
        List<NodeName> nodes,
        Optional<NodeName> servedBy,
        String reason) {}
