package org.bolabaden.outrider.features.certificates.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;

/** Decides which certificates a node keeps, and which of them its proxies get. */
final class CertificateRetentionPolicy {
    private static final Duration KEPT_AFTER_EXPIRY = Duration.ofDays(30);

    private CertificateRetentionPolicy() {}

    /**
     * Keeps an expired certificate for 30 days, and longer while one of the node's names needs it. The node's clock may
     * be wrong, and clients then still accept it.
     */
    static boolean isWorthKeeping(CertificateMetadata certificate, Supplier<Set<String>> hosts, Instant now) {
        return !certificate.isExpired(now.minus(KEPT_AFTER_EXPIRY))
                || hosts.get().stream().anyMatch(certificate.names()::covers);
    }

    /**
     * Neither proxy compares dates when two certificates have the same name. So a certificate is left out if it could
     * hide a better one: an invalid one that has a name of a valid one, or an older one whose names are all in a newer
     * one. A wildcard counts too, because HAProxy prefers an EC wildcard to an RSA certificate for the exact name.
     */
    static boolean isServed(CertificateMetadata certificate, Collection<CertificateMetadata> held, Instant now) {
        List<String> names = certificate.names().names();
        Stream<CertificateMetadata> better = held.stream()
                .filter(other -> CertificateRanking.isValid(other, now)
                        && CertificateRanking.at(now).compare(other, certificate) > 0);
        return CertificateRanking.isValid(certificate, now)
                ? better.noneMatch(other -> other.names().names().containsAll(names))
                : better.noneMatch(other -> names.stream().anyMatch(other.names()::covers)
                        || other.names().names().stream().anyMatch(certificate.names()::covers));
    }
}
