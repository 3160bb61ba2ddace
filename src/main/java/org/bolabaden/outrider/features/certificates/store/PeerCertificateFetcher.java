package org.bolabaden.outrider.features.certificates.store;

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
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateSource;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.events.Fault;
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
    private final Map<PeerCertificate, Failed> failed = new HashMap<>();

    private record PeerCertificate(NodeName peer, CertificateMetadata certificate) {}

    private record Failed(int times, Deadline retry, String why) {}

    PeerCertificateFetcher(PeerCertificateSource peers, CertificateStore store) {
        this.peers = peers;
        this.store = store;
    }

    /** Fetches all certificates that are due. A peer that fails is not asked again in this call. */
    void fetch(Predicate<CertificateMetadata> worthKeeping, Instant now) throws InterruptedException {
        List<PeerCertificate> candidates = candidates(worthKeeping, now);
        Set<NodeName> failing = new HashSet<>();
        for (PeerCertificate candidate : candidates) {
            if (!failing.contains(candidate.peer())
                    && isDue(candidate)
                    && store.wouldAccept(candidate.certificate(), now)) {
                try {
                    take(candidate, now);
                } catch (IOException | UnusableCertificateException refused) {
                    failing.add(candidate.peer());
                    fail(candidate, String.valueOf(refused.getMessage()));
                }
            }
        }
        failed.keySet()
                .removeIf(candidate ->
                        !candidates.contains(candidate) || !store.wouldAccept(candidate.certificate(), now));
    }

    /** Returns the peers' certificates that this node wants, the best first. */
    private List<PeerCertificate> candidates(Predicate<CertificateMetadata> worthKeeping, Instant now) {
        return peers.all().stream()
                .filter(peer -> peer.contact() == PeerCertificateStatus.Contact.UP)
                .flatMap(peer -> peer.inventory().stream()
                        .flatMap(report -> report.held().stream())
                        .filter(certificate -> store.wouldAccept(certificate, now) && worthKeeping.test(certificate))
                        .map(certificate -> new PeerCertificate(peer.node(), certificate)))
                .sorted(Comparator.comparing(
                        PeerCertificate::certificate, CertificateRanking.at(now).reversed()))
                .toList();
    }

    private void take(PeerCertificate candidate, Instant now)
            throws IOException, InterruptedException, UnusableCertificateException {
        List<CertificateWithKey> sent = PemBundleCodec.read(
                peers.fetch(candidate.peer(), candidate.certificate().fingerprint()));
        if (sent.size() != 1 || !sent.getFirst().metadata().equals(candidate.certificate())) {
            throw new UnusableCertificateException("it sent a different certificate than it had announced");
        }
        store.take(sent.getFirst(), now);
    }

    private boolean isDue(PeerCertificate candidate) {
        Failed last = failed.get(candidate);
        return last == null || last.retry().hasPassed();
    }

    private void fail(PeerCertificate candidate, String why) {
        int times =
                Optional.ofNullable(failed.get(candidate)).map(Failed::times).orElse(0) + 1;
        Duration pause = Collections.min(List.of(FIRST_PAUSE.multipliedBy(times), MAX_PAUSE));
        failed.put(candidate, new Failed(times, Deadline.after(pause), why));
    }

    /** Returns one fault for each peer from which fetching keeps failing. */
    List<Fault> faults() {
        Map<NodeName, Fault> byPeer = new TreeMap<>();
        failed.forEach((candidate, last) -> {
            if (last.times() >= FAILURES_TO_REPORT) {
                byPeer.putIfAbsent(
                        candidate.peer(),
                        CertificateFault.of(
                                "certificates of " + candidate.peer(),
                                "This node cannot fetch a certificate from " + candidate.peer(),
                                candidate.certificate().names() + ": " + last.why(),
                                "Give both nodes the same long token in peers.token_file, and let them reach each other's api.listen."));
            }
        });
        return List.copyOf(byPeer.values());
    }
}
