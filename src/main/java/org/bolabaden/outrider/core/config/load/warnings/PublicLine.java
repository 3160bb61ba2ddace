package org.bolabaden.outrider.core.config.load.warnings;

import java.util.Optional;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.events.ClosedByDefault;

/** Names the line with which a node of a fleet says whether the internet reaches it. Pure. */
public final class PublicLine {
    private PublicLine() {}

    /** Returns the note for this node, as far as its files show that it needs the line. */
    public static Optional<ClosedByDefault> missingIn(NodeSettings settings, Registry registry) {
        return settings.declaredPublic().isEmpty()
                        && settings.isOfAFleet()
                        && !PeerList.of(settings, registry).isEmpty()
                ? Optional.of(missingAt(registry.nameOf(settings.node())))
                : Optional.empty();
    }

    public static ClosedByDefault missingAt(NodeName node) {
        return new ClosedByDefault(
                "public on " + node,
                node + " has not said whether it is public",
                "until it does, its sites are private, and it serves no other node's private site",
                "Write 'public: true' into its watcher.yaml if the internet reaches it, also by a forwarded port, a tunnel or a load balancer, and otherwise 'public: false'.");
    }
}
