package org.bolabaden.outrider.fleet.peers;

import java.util.stream.Collectors;
import org.bolabaden.outrider.fleet.discovery.hops.NodeContact;

/** Tells discovery which peers are alive, and when each of the others was last heard. Pure. */
public final class PeerContact {
    private PeerContact() {}

    public static NodeContact of(Peers fleet) {
        return new NodeContact(
                fleet.alive(),
                fleet.members().stream()
                        .filter(peer -> peer.contact() == Peer.Contact.DOWN)
                        .collect(Collectors.toMap(
                                Peer::node, peer -> peer.heard().orElse(peer.since()))));
    }
}
