package org.bolabaden.outrider.features.fleet.peers;

import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.discovery.hops.PeerContact;

/** Tells discovery which peers are alive, and when each of the others was last heard. Pure. */
public final class PeerLiveness {
    private PeerLiveness() {}

    public static PeerContact of(Peers peers) {
        return new PeerContact(
                peers.alive(),
                peers.all().stream()
                        .filter(peer -> peer.contact() == Peer.Contact.DOWN)
                        .collect(Collectors.toMap(
                                Peer::node, peer -> peer.heard().orElse(peer.since()))));
    }
}
