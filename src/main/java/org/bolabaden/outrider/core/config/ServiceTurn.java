package org.bolabaden.outrider.core.config;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The fleet's choice of the one copy that gets the clients of a service.
 *
 * @param node the node of that copy; empty if this node must refuse the clients
 * @param reason why this node refuses them, or why no other copy may stand in; empty if one may
 * @param endsAtBoot true if a proxy that starts must wait for Outrider: the data may have been restored elsewhere
 */
public record ServiceTurn(Optional<NodeName> node, String reason, boolean endsAtBoot) {
    public static ServiceTurn of(NodeName node) {
        return new ServiceTurn(Optional.of(node), "", false);
    }

    public static ServiceTurn none(String why) {
        return new ServiceTurn(Optional.empty(), why, false);
    }

    /** Returns the same choice with another name for its node. */
    public ServiceTurn renamed(NodeName name) {
        return new ServiceTurn(Optional.of(name), reason, endsAtBoot);
    }

    public boolean isAt(NodeName other) {
        return node.equals(Optional.of(other));
    }
}
