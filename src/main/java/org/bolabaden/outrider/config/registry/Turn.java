package org.bolabaden.outrider.config.registry;

import java.util.Optional;

/**
 * The fleet's choice of the one copy that gets the clients of a service.
 *
 * @param node the node of that copy; empty if this node must refuse the clients
 * @param whyNone why this node refuses them; empty if it does not
 */
public record Turn(Optional<NodeName> node, String whyNone) {
    public static Turn of(NodeName node) {
        return new Turn(Optional.of(node), "");
    }

    public static Turn none(String why) {
        return new Turn(Optional.empty(), why);
    }

    public boolean isAt(NodeName other) {
        return node.equals(Optional.of(other));
    }
}
