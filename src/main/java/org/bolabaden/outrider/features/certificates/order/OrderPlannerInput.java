package org.bolabaden.outrider.features.certificates.order;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.order.acme.RenewalWindow;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.certificates.store.CertificateRanking;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * What a node knows when it decides which certificates to order, besides its own {@link NodeCertificateOrderStatus}.
 *
 * @param required the certificates that this node's registry and discovery need
 * @param held the certificates that this node holds
 * @param heldByPeers the certificates of the peers that answer
 * @param peers the reports of those peers that also order
 * @param windows the renewal windows, by the certificate's fingerprint
 */
public record OrderPlannerInput(
        List<RequiredCertificate> required,
        Map<CertificateNames, CertificateMetadata> held,
        List<CertificateMetadata> heldByPeers,
        List<NodeCertificateOrderStatus> peers,
        Map<String, RenewalWindow> windows) {

    Optional<CertificateMetadata> heldFor(CertificateNames names) {
        return Optional.ofNullable(held.get(names));
    }

    /**
     * Returns the required certificates, except those whose names are covered by another valid certificate or by a
     * wildcard that this node or a peer will order.
     *
     * @param failing tells whether DNS-01 has failed for a wildcard, so that its names need certificates of their own
     */
    public List<RequiredCertificate> needed(Predicate<CertificateNames> failing, Instant now) {
        List<CertificateNames> wildcards = required.stream()
                .filter(set -> set.byDns() && set.canBeProven() && !failing.test(set.names()))
                .map(RequiredCertificate::names)
                .toList();
        List<CertificateNames> others = Stream.concat(held.values().stream(), heldByPeers.stream())
                .filter(certificate ->
                        CertificateRanking.isValid(certificate, now) && now.isBefore(RenewalTime.lastCall(certificate)))
                .map(CertificateMetadata::names)
                .distinct()
                .toList();
        return required.stream()
                .filter(set -> !set.names().names().stream()
                        .allMatch(name ->
                                others.stream().anyMatch(other -> !other.equals(set.names()) && other.covers(name))))
                .filter(set -> set.byDns()
                        || (wildcards.stream()
                                        .noneMatch(wildcard -> wildcard.covers(
                                                set.names().names().getFirst()))
                                && !isLeftToAPeer(set.names())))
                .toList();
    }

    /**
     * Returns whether this node can skip the certificate for a single host name, because a peer with {@code dns:}
     * orders a wildcard that covers it.
     */
    private boolean isLeftToAPeer(CertificateNames single) {
        String name = single.names().getFirst();
        return peers.stream()
                .anyMatch(peer -> peer.able().stream()
                        .anyMatch(set -> !set.equals(single)
                                && set.covers(name)
                                && !peer.stuck().containsKey(set)
                                && peer.historyOf(set).refusal().isEmpty()));
    }

    /** Returns true if this node holds a valid certificate for the host. */
    boolean isCovered(String host, Instant now) {
        return held.values().stream()
                .anyMatch(certificate -> CertificateRanking.isValid(certificate, now)
                        && certificate.names().covers(host));
    }

    /** Returns true if a peer has a certificate that this node is about to fetch. */
    boolean peerHasBetter(CertificateNames names, Instant now) {
        return heldByPeers.stream()
                .filter(certificate -> certificate.names().equals(names) && !certificate.isExpired(now))
                .anyMatch(certificate -> heldFor(names)
                        .filter(own -> CertificateRanking.at(now).compare(own, certificate) >= 0)
                        .isEmpty());
    }
}
