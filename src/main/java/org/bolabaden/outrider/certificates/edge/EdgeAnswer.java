package org.bolabaden.outrider.certificates.edge;

import java.time.Instant;
import java.util.Optional;

/** What the edge answered to a handshake for one name. */
sealed interface EdgeAnswer {
    /** It showed a certificate for that name, whatever its dates. */
    record Shows(ShownCertificate certificate) implements EdgeAnswer {}

    /** It showed a certificate for other names, or refused the name. */
    record HasNone() implements EdgeAnswer {}

    /** It does not listen, or did not get as far as a certificate. */
    record Silent() implements EdgeAnswer {}

    default Optional<ShownCertificate> shown() {
        return this instanceof Shows(ShownCertificate certificate) ? Optional.of(certificate) : Optional.empty();
    }

    default boolean isGood(Instant now) {
        return shown().filter(certificate -> !certificate.isExpired(now)).isPresent();
    }

    default boolean isExpired(Instant now) {
        return shown().filter(certificate -> certificate.isExpired(now)).isPresent();
    }
}
