package org.bolabaden.outrider.apply.certificates;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.fleet.certificates.PeerCertificateSource;
import org.bolabaden.outrider.fleet.certificates.PeerCertificateStatus;
import org.bolabaden.outrider.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Fetches from peers the certificates that are better than this node's. A peer's description of a certificate only
 * decides whether it is fetched; the certificate itself is validated before it is accepted. The class is not
 * thread-safe.
 */
final class PeerCertificateFetcher {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    // A failure is reported only after three attempts, because a certificate may simply have been replaced during the
    // request.
    private static final int FAILURES_TO_REPORT = 3;

    private final PeerCertificateSource peers;
    private final CertificateStore store;
    private final Map<Offer, Failed> failed = new HashMap<>();

    private record Offer(NodeName peer, CertificateMetadata certificate) {}

    private record Failed(int times, Deadline retry, String why) {}

    PeerCertificateFetcher(PeerCertificateSource peers, CertificateStore store) {
        this.peers = peers;
        this.store = store;
    }

    /** Fetches all certificates that are due. A peer that fails is not asked again in this call. */
    void fetch(Predicate<CertificateMetadata> worthKeeping, Instant now) throws InterruptedException {
        List<Offer> offers = offers(worthKeeping, now);
        Set<NodeName> failing = new HashSet<>();
        for (Offer offer : offers) {
            if (!failing.contains(offer.peer()) && isDue(offer) && store.wants(offer.certificate(), now)) {
                try {
                    take(offer, now);
                } catch (IOException | UnusableCertificateException refused) {
                    failing.add(offer.peer());
                    fail(offer, String.valueOf(refused.getMessage()));
                }
            }
        }
        failed.keySet().removeIf(offer -> !offers.contains(offer) || !store.wants(offer.certificate(), now));
    }

    /** Returns the peers' certificates that this node wants, the best first. */
    private List<Offer> offers(Predicate<CertificateMetadata> worthKeeping, Instant now) {
        return peers.all().stream()
                .filter(peer -> peer.contact() == PeerCertificateStatus.Contact.UP)
                .flatMap(peer -> peer.report().stream()
                        .flatMap(report -> report.held().stream())
                        .filter(one -> store.wants(one, now) && worthKeeping.test(one))
                        .map(one -> new Offer(peer.node(), one)))
                .sorted(Comparator.comparing(
                        Offer::certificate, CertificateRanking.at(now).reversed()))
                .toList();
    }

    private void take(Offer offer, Instant now) throws IOException, InterruptedException, UnusableCertificateException {
        List<CertificateWithKey> sent = PemBundleCodec.read(
                peers.fetch(offer.peer(), offer.certificate().fingerprint()));
        if (sent.size() != 1 || !sent.getFirst().facts().equals(offer.certificate())) {
            throw new UnusableCertificateException("it sent a different certificate than it had announced");
        }
        store.take(sent.getFirst(), now);
    }

    private boolean isDue(Offer offer) {
        Failed last = failed.get(offer);
        return last == null || last.retry().hasPassed();
    }

    private void fail(Offer offer, String why) {
        int times = Optional.ofNullable(failed.get(offer)).map(Failed::times).orElse(0) + 1;
        Duration pause = Collections.min(List.of(FIRST_PAUSE.multipliedBy(times), MAX_PAUSE));
        failed.put(offer, new Failed(times, Deadline.after(pause), why));
    }

    /** Returns one fault for each peer from which fetching keeps failing. */
    List<CertificateFault> faults() {
        Map<NodeName, CertificateFault> byPeer = new TreeMap<>();
        failed.forEach((offer, last) -> {
            if (last.times() >= FAILURES_TO_REPORT) {
                byPeer.putIfAbsent(
                        offer.peer(),
                        new CertificateFault(
                                "certificates of " + offer.peer(),
                                "This node cannot fetch a certificate from " + offer.peer(),
                                offer.certificate().names() + ": " + last.why(),
                                "Both nodes need the same long token in peers.token_file, and must reach each other's api.listen."));
            }
        });
        return List.copyOf(byPeer.values());
    }
}
