package org.bolabaden.outrider.certificates;

import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.registry.NodeName;

/** The other nodes, as far as certificates are concerned. */
public interface CertificatePeers {
    /** All configured peers, each with what it told last. Never blocks. */
    List<PeerCertificates> all();

    /**
     * Fetches a certificate with its key, sealed on the way. Blocks for some seconds at most.
     *
     * @return the text that {@link CertificateStage#textForPeer} gave there
     * @throws IOException with a message for the operator
     */
    String fetch(NodeName peer, String fingerprint) throws IOException, InterruptedException;
}
