package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * A node's announcement to its peers that it is ordering some certificates now. It is not a lock: it expires by itself,
 * and counts only while its node answers.
 *
 * @param begun whether the node has finished waiting for competing announcements
 * @param sets the certificates that are left
 * @param faults what the running self-tests have found wrong so far, each with its remedy
 * @param needsPort whether a validation is under way for which the nodes must go round the middlewares at port 80
 */
record OrderInProgressAnnouncement(
        Instant since,
        boolean begun,
        List<RequiredCertificate> sets,
        Map<CertificateNames, String> faults,
        boolean needsPort) {
    /** How long the other nodes wait for a node that orders. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    OrderInProgressAnnouncement {
        sets = List.copyOf(sets);
        faults = Map.copyOf(faults);
    }

    Instant end() {
        return since.plus(TIMEOUT);
    }

    OrderInProgressAnnouncement begin() {
        return new OrderInProgressAnnouncement(since, true, sets, faults, needsPort);
    }

    OrderInProgressAnnouncement with(Map<CertificateNames, String> found, boolean port) {
        return new OrderInProgressAnnouncement(since, begun, sets, found, port);
    }

    /** Returns this announcement of orders with only the matching certificates, or empty if none is left. */
    Optional<OrderInProgressAnnouncement> keeping(Predicate<CertificateNames> kept) {
        List<RequiredCertificate> left =
                sets.stream().filter(set -> kept.test(set.names())).toList();
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(new OrderInProgressAnnouncement(since, begun, left, faults, needsPort));
    }

    boolean has(CertificateNames names) {
        return sets.stream().anyMatch(set -> set.names().equals(names));
    }
}
