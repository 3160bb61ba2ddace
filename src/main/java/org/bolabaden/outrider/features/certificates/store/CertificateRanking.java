package org.bolabaden.outrider.features.certificates.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * Decides between certificates for the same names, in the same way on every node.
 *
 * <p>A valid certificate beats one that is not valid yet, which beats an expired one. Then the latest {@code notBefore}
 * wins, then the fingerprint. If {@code notAfter} decided, a leaked certificate of 90 days would beat its replacement
 * of 45. Of two copies of one certificate the longer chain wins, so that a forgotten issuer can be added.
 */
public final class CertificateRanking {
    // The tolerance for clock skew, so that a node whose clock is a little behind accepts a certificate that was just
    // issued.
    static final Duration CLOCK_SLACK = Duration.ofHours(1);

    private enum Validity {
        EXPIRED,
        NOT_YET,
        VALID
    }

    private CertificateRanking() {}

    /** Returns a comparator by which the better certificate is the greater one. */
    public static Comparator<CertificateMetadata> at(Instant now) {
        return Comparator.comparing((CertificateMetadata certificate) -> validity(certificate, now))
                .thenComparing(CertificateMetadata::notBefore)
                .thenComparing(CertificateMetadata::fingerprint)
                .thenComparingInt(CertificateMetadata::issuers);
    }

    /** Returns the best certificate for each set of names. */
    public static SortedMap<CertificateNames, CertificateMetadata> of(
            Collection<CertificateMetadata> all, Instant now) {
        SortedMap<CertificateNames, CertificateMetadata> winners = new TreeMap<>();
        all.forEach(certificate -> winners.merge(certificate.names(), certificate, BinaryOperator.maxBy(at(now))));
        return winners;
    }

    public static boolean isValid(CertificateMetadata certificate, Instant now) {
        return validity(certificate, now) == Validity.VALID;
    }

    private static Validity validity(CertificateMetadata certificate, Instant now) {
        if (certificate.isExpired(now)) {
            return Validity.EXPIRED;
        }
        return certificate.notBefore().isAfter(now.plus(CLOCK_SLACK)) ? Validity.NOT_YET : Validity.VALID;
    }
}
