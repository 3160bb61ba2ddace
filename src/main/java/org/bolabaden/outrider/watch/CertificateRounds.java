package org.bolabaden.outrider.watch;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.discovery.WatchedBackend;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.Check;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * Says whose certificate is looked at next. A name that is not asked would otherwise keep the certificate of its first check. A handshake
 * costs as much as thirty checks of a way, so the names behind an edge take turns. Not thread-safe.
 */
final class CertificateRounds {
    private static final ServiceName SERVICE = new ServiceName("certificate.outrider.invalid");
    // Half a minute with the default interval.
    private static final int EVERY = 15;

    private final Map<Endpoint, Long> knocks = new HashMap<>();

    /** The way to that edge has passed a check. Returns the name whose turn it is, if one's is. */
    Optional<WatchedBackend> next(Endpoint edge, List<WatchedBackend> names) {
        long count = knocks.merge(edge, 1L, Long::sum);
        return count % EVERY != 0 || names.isEmpty()
                ? Optional.empty()
                : Optional.of(names.get((int) (count / EVERY % names.size())))
                        .filter(name -> name.backend().tls());
    }

    /** A handshake for that name, without a request. */
    static Backend handshake(Backend name) {
        return name.of(
                SERVICE, new Check.Tls(new Check.Common(name.check().schedule()), Duration.ZERO, Optional.empty()));
    }
}
