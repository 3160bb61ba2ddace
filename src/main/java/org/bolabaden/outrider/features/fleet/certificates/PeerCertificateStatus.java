package org.bolabaden.outrider.features.fleet.certificates;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * What this node knows of one peer's certificates.
 *
 * @param inventory the peer's last report to this process; empty if it has not answered yet or has no
 *     {@code certificates:}
 */
public record PeerCertificateStatus(NodeName node, Contact contact, Optional<NodeCertificateInventory> inventory) {
    /** Whether the peer answers. */
    public enum Contact {
        /** The peer has not been polled often enough to tell whether it answers. */
        UNKNOWN,
        UP,
        DOWN
    }
}
