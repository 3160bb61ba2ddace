package org.bolabaden.outrider.features.fleet.certificates;

import java.util.List;

/**
 * A node's report to its peers about its certificates. It is sent unencrypted, also through Redis or etcd, so it holds
 * no secret.
 *
 * @param held the certificates that a peer can fetch from the node
 * @param orders the state of its orders, a JSON object that the orderer defines; {@link #NO_ORDERS} if it orders
 *     nothing
 */
public record NodeCertificateInventory(List<CertificateMetadata> held, String orders) {
    public static final String NO_ORDERS = "{}";

    /** The most certificates that a node holds; those for further names are refused. Only a fault leads to so many. */
    public static final int MAX_HELD = 1_000;

    public NodeCertificateInventory {
        held = List.copyOf(held);
    }
}
