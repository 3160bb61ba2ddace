package org.bolabaden.outrider.certificates;

import java.util.Optional;
import org.bolabaden.outrider.registry.NodeName;

/**
 * What is known here of one peer's certificates.
 *
 * @param report what it told this process last; empty: it has not answered yet, or it has no {@code certificates:}
 */
public record PeerCertificates(NodeName node, Contact contact, Optional<CertificateReport> report) {
    /** Whether the peer answers. */
    public enum Contact {
        /** It has not been asked often enough to tell. */
        UNKNOWN,
        UP,
        DOWN
    }
}
