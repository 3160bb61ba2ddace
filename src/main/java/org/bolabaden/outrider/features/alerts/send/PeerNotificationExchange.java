package org.bolabaden.outrider.features.alerts.send;

import java.util.function.Supplier;
import org.bolabaden.outrider.features.fleet.peers.Peers;

/**
 * How the receivers' threads reach the other nodes.
 *
 * @param changed is run when this node's report on a receiver has changed
 */
public record PeerNotificationExchange(Supplier<Peers> peers, Runnable changed) {
    static final PeerNotificationExchange NONE = new PeerNotificationExchange(() -> Peers.NONE, () -> {});
}
