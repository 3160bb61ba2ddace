package org.bolabaden.outrider.features.fleet.holders;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.values.NodeName;

/** An application's container on one node. It stays the same when Compose recreates the container. */
public record ApplicationCopyId(NodeName node, ApplicationId application) {
    /** Returns true if both are one project on one node, whatever its labels call the service. */
    boolean covers(ApplicationCopyId other) {
        return node.equals(other.node)
                && (application.project().equals(Optional.of(""))
                        ? application.matches(other.application)
                        : application.hasProjectOf(other.application));
    }

    ApplicationCopyId renamed(UnaryOperator<NodeName> name) {
        return new ApplicationCopyId(name.apply(node), application);
    }

    @Override
    public String toString() {
        return application + " on " + node;
    }
}
