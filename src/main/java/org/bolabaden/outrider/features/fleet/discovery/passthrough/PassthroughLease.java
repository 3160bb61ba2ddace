package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The permission for one node to pass the TLS connections for a server name through to another node.
 *
 * @param node the other party: the owner in a lease that is asked for, the asking node in one that is granted
 * @param id the asking node's serial when it asked
 * @param depth how many nodes a connection may have passed before it reaches the asking node
 */
public record PassthroughLease(PassthroughName name, NodeName node, long id, int depth) {
    PassthroughLease atMost(int otherDepth) {
        return new PassthroughLease(name, node, id, Math.min(depth, otherDepth));
    }

    Key key() {
        return new Key(name, node, id);
    }

    /**
     * Returns the key under which the other node lists this lease. Each of the two nodes lists it under the other's
     * name.
     */
    Key keyAtOtherParty(NodeName self) {
        return new Key(name, self, id);
    }

    record Key(PassthroughName name, NodeName node, long id) {}
}
