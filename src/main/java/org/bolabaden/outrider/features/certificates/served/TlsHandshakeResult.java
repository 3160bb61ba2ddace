package org.bolabaden.outrider.features.certificates.served;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/** The result of a TLS handshake with this node's proxy for one name. */
sealed interface TlsHandshakeResult {
    /** The proxy presented a certificate for the name, whatever its dates. */
    record Shows(PresentedCertificate certificate) implements TlsHandshakeResult {}

    /** The proxy presented a certificate for other names, or refused the name. */
    record HasNone() implements TlsHandshakeResult {}

    /** The proxy does not listen, or the handshake failed before a certificate was sent. */
    record Silent() implements TlsHandshakeResult {}

    /** Interprets the chain that the proxy presented for a name. */
    static TlsHandshakeResult of(PresentedCertificateChain presented, String name) {
        return presented.chain().stream()
                .limit(1)
                .flatMap(leaf -> CertificateNames.in(leaf).filter(names -> names.covers(name)).stream()
                        .<TlsHandshakeResult>map(names -> new Shows(new PresentedCertificate(
                                names,
                                leaf.getNotBefore().toInstant(),
                                leaf.getNotAfter().toInstant()))))
                .findFirst()
                .orElseGet(HasNone::new);
    }

    default Optional<PresentedCertificate> shown() {
        return this instanceof Shows(PresentedCertificate certificate) ? Optional.of(certificate) : Optional.empty();
    }

    default boolean isGood(Instant now) {
        return shown().filter(certificate -> !certificate.isExpired(now)).isPresent();
    }

    default boolean isExpired(Instant now) {
        return shown().filter(certificate -> certificate.isExpired(now)).isPresent();
    }
}
