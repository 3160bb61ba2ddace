package org.bolabaden.outrider.certificates.edge;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.certificates.NameSet;
import org.bolabaden.outrider.frontdoor.ShownChain;

/** What the edge answered to a handshake for one name. */
sealed interface EdgeAnswer {
    /** It showed a certificate for that name, whatever its dates. */
    record Shows(ShownCertificate certificate) implements EdgeAnswer {}

    /** It showed a certificate for other names, or refused the name. */
    record HasNone() implements EdgeAnswer {}

    /** It does not listen, or did not get as far as a certificate. */
    record Silent() implements EdgeAnswer {}

    /** What a handshake for that name means. */
    static EdgeAnswer of(ShownChain shown, String name) {
        return shown.chain().stream()
                .limit(1)
                .flatMap(leaf -> NameSet.in(leaf).filter(names -> names.covers(name)).stream()
                        .<EdgeAnswer>map(names -> new Shows(new ShownCertificate(
                                names,
                                leaf.getNotBefore().toInstant(),
                                leaf.getNotAfter().toInstant()))))
                .findFirst()
                .orElseGet(HasNone::new);
    }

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
