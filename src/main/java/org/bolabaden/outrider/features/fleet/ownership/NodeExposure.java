package org.bolabaden.outrider.features.fleet.ownership;

import java.util.List;

/**
 * What a node's owner has said about clients on the internet. Each node reports its own, and stores those of all.
 *
 * @param isPublic whether the internet reaches the node; without {@code declared} it is a guess of 0.8.0
 * @param declared whether its watcher.yaml has the key {@code public}
 * @param published the hosts of its containers with the label {@code outrider.public}, sorted
 */
public record NodeExposure(boolean isPublic, boolean declared, List<String> published) {
    /** A node that has not said it, or was never heard. */
    public static final NodeExposure UNSAID = new NodeExposure(false, false, List.of());

    public NodeExposure {

        published = List.copyOf(published);
    }

    public boolean saysPublic() {
        return declared && isPublic;
    }

    /** Returns true if the owner has said that the internet does not reach the node. */
    boolean saysPrivate() {
        return declared && !isPublic;
    }
}
