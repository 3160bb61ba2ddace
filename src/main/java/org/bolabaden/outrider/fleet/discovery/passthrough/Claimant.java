package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.util.Comparator;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.links.PassthroughPortProbes;

/** Another node that has routers for a name. */
record Claimant(NodeName node, PassthroughPeers.Peer peer, NameClaim claim) {
    /**
     * Orders the nodes that have routers for a server name as Traefik would order those routers on one host. Among
     * equals the oldest comes first, so that a new twin changes nothing.
     */
    static final Comparator<Claimant> FIRST = Comparator.comparing(
                    (Claimant one) -> one.claim().kind())
            .thenComparing(one -> one.claim().priority(), Comparator.reverseOrder())
            .thenComparing(one -> one.claim().since())
            .thenComparing(Claimant::node);

    /** Returns the address to which connections for this claimant go; empty while the node's name is not resolved. */
    Optional<PassthroughPortProbes.Port> testedPort() {
        int port = claim.name().port();
        return peer.entryPoint(port).map(address -> new PassthroughPortProbes.Port(address, port));
    }

    boolean precedes(NodeName other, NameClaim its) {
        return FIRST.compare(this, new Claimant(other, peer, its)) < 0;
    }

    boolean is(NameClaim.Standing standing) {
        return claim.standing() == standing;
    }
}
