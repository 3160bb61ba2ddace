package org.bolabaden.outrider.certificates;

import java.util.List;

/** What the orderer may ask of the certificates of the fleet. Safe for use by several threads. */
public interface FleetCertificates {
    /** The one certificate that this node holds for each set of names, expired ones included. */
    List<KeyedCertificate> held();

    /** All configured peers, each with what it told last. */
    List<PeerCertificates> peers();

    /**
     * Takes a new certificate if it beats the one that is held. Blocks until it is on the disk; the proxies and the peers get it
     * soon after.
     *
     * @return whether it is held now
     */
    boolean add(KeyedCertificate certificate);

    /**
     * Tells the peers the state of this node's orders from now on.
     *
     * @param orders a JSON object without secrets
     */
    void publish(String orders);
}
