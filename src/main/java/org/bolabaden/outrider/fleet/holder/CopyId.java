package org.bolabaden.outrider.fleet.holder;

import org.bolabaden.outrider.config.registry.NodeName;

/** An application's container on one node. It stays the same when Compose recreates the container. */
public record CopyId(NodeName node, ApplicationId application) {
    boolean covers(CopyId other) {
        return node.equals(other.node)
                && (application.equals(ApplicationId.ANY) || application.matches(other.application));
    }

    @Override
    public String toString() {
        return application + " on " + node;
    }
}
