package org.bolabaden.outrider.fleet.traefik;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Remembers whether Traefik uses TLS-ALPN-01. Asking needs a support dump, and the response changes only with a restart
 * of Traefik.
 */
final class AcmeTlsChallengeEnabledCache {
    private static final Duration KEPT = Duration.ofMinutes(10);

    private Optional<Boolean> response = Optional.empty();
    private Deadline stale = Deadline.now();

    boolean ask(TraefikApi api) {
        if (response.isEmpty() || stale.hasPassed()) {
            stale = Deadline.after(KEPT);
            response = Optional.of(api.usesTlsChallenge());
        }
        return response.orElse(false);
    }

    void forget() {
        response = Optional.empty();
    }
}
