package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.Comparator;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;

/** Another node that has routers for a name. */
record PassthroughOwner(NodeName node, PassthroughPeers.Peer peer, PassthroughRoute route) {
    /**
     * Orders the nodes that have routers for a server name as Traefik would order those routers on one host. Among
     * equals the oldest comes first, so that a new copy changes nothing.
     */
    static final Comparator<PassthroughOwner> FIRST = Comparator.comparing(
                    (PassthroughOwner one) -> one.route().kind())
            .thenComparing(one -> one.route().priority(), Comparator.reverseOrder())
            .thenComparing(one -> one.route().since())
            .thenComparing(PassthroughOwner::node);

    /** Returns the address to which connections for this claimant go; empty while the node's name is not resolved. */
    Optional<PassthroughPortProber.Port> testedPort() {
        int port = route.name().port();
        return peer.entryPoint(port).map(address -> new PassthroughPortProber.Port(address, port));
    }

    boolean precedes(NodeName other, PassthroughRoute otherRoute) {
        return FIRST.compare(this, new PassthroughOwner(other, peer, otherRoute)) < 0;
    }

    boolean is(PassthroughRoute.State state) {
        return route.state() == state;
    }
}
