package org.bolabaden.outrider.features.fleet.peers;

/** How a node treats a caller that knows the peers' token. */
public enum PeerAdmission {
    /** The caller is a node of the fleet. */
    LISTED,
    /** The caller is not in this node's list, and may be a new node. It gets reports, but no key and no registry. */
    UNLISTED,
    /** The caller was taken out of the list. It is told so, and gets nothing else. */
    REMOVED;

    /** The ETag of the response that tells a node of its removal. The response's proof covers it. */
    public static final String REMOVED_TAG = "\"removed\"";

    /** Returns the reason that a caller which is not listed is given. */
    public String refusal() {
        return this == REMOVED
                ? "the requesting node was removed from the fleet; to add it again, run 'outrider node add' on a"
                        + " node of the fleet"
                : "the requesting node is not under nodes: in services.yaml here, nor in peers.list; add it there";
    }
}
