package org.bolabaden.outrider.features.certificates.store;

import java.util.List;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;

/** The certificates of the fleet, as the orderer uses them. Implementations are thread-safe. */
public interface FleetCertificateRepository {
    /** The one certificate that this node holds for each set of names, expired ones included. */
    List<CertificateWithKey> held();

    /** Returns all configured peers, each with its last report. */
    List<PeerCertificateStatus> peers();

    /**
     * Adds a new certificate if it is better than the one held. It blocks until the certificate is on disk; proxies and
     * peers get it soon after.
     *
     * @return whether the certificate is held now
     */
    boolean add(CertificateWithKey certificate);

    /**
     * Sets the state of this node's orders that is reported to its peers.
     *
     * @param orders a JSON object without secrets
     */
    void publish(String orders);
}
