package org.bolabaden.outrider.features.fleet.certificates;

import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.core.config.values.NodeName;

/** The other nodes, as sources of certificates. */
public interface PeerCertificateSource {
    /** Returns all configured peers, each with its last report. It never blocks. */
    List<PeerCertificateStatus> all();

    /**
     * Fetches a certificate with its key, sealed in transit. It blocks for a few seconds at most.
     *
     * @return the text that {@code CertificateSyncStage.textForPeer} returned on the peer
     * @throws IOException with a message for the operator
     */
    String fetch(NodeName peer, String fingerprint) throws IOException, InterruptedException;
}
