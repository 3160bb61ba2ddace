package org.bolabaden.outrider.fleet.watch;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Check;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.fleet.discovery.WatchedBackend;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.probe.ProbeEngine;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.HealthTracker;

/**
 * Notices changed certificates of discovered hosts whose check requests are skipped, for which Outrider would otherwise
 * know only the first certificate. A TLS handshake costs as much as thirty checks of an edge, so the hosts behind one
 * edge are examined in turn. Not thread-safe.
 */
final class CertificateRounds {
    private static final ServiceName SERVICE = new ServiceName("certificate.outrider.invalid");
    // Every fifteenth check of an edge adds a handshake, which is every half minute with the default interval.
    private static final int EVERY = 15;

    private final Map<Endpoint, Long> edgeChecks = new HashMap<>();
    private final HealthTracker health;

    CertificateRounds(HealthTracker health) {
        this.health = health;
    }

    /**
     * Counts a passed check of a node's Traefik, and at every fifteenth fetches the certificate of the next host behind
     * it. If that has changed, all hosts there with the old expiry date are checked again.
     */
    void passed(Endpoint edge, List<WatchedBackend> names, ProbeEngine engine) {
        long count = edgeChecks.merge(edge, 1L, Long::sum);
        if (count % EVERY != 0 || names.isEmpty()) {
            return;
        }
        Backend name = names.get((int) (count / EVERY % names.size())).backend();
        expiry(name.id()).ifPresent(known -> {
            var _ = engine.probeOnce(handshake(name)).thenAccept(result -> {
                if (differs(result, known)) {
                    List<BackendId> sharing = names.stream()
                            .map(other -> other.backend().id())
                            .filter(id -> expiry(id).equals(Optional.of(known)))
                            .toList();
                    engine.doubt(sharing, Looks.spread(sharing.size()));
                }
            });
        });
    }

    private Optional<Instant> expiry(BackendId name) {
        return health.of(name).flatMap(BackendHealth::certificateExpiry);
    }

    private static boolean differs(ProbeResult result, Instant known) {
        return result.failure()
                .map(why -> why.kind().equals(FailureReason.Kind.TLS)
                        && !why.detail().equals("timeout"))
                .orElseGet(() -> !result.observed().certificateExpiry().equals(Optional.of(known)));
    }

    private static Backend handshake(Backend name) {
        return name.of(
                SERVICE, new Check.Tls(new Check.Common(name.check().schedule()), Duration.ZERO, Optional.empty()));
    }
}
