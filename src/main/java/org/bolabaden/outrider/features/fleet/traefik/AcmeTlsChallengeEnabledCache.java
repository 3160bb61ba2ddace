package org.bolabaden.outrider.features.fleet.traefik;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Remembers whether Traefik uses TLS-ALPN-01. Asking needs a support dump, and the response changes only with a restart
 * of Traefik.
 */
final class AcmeTlsChallengeEnabledCache {
    private static final Duration KEPT = Duration.ofMinutes(10);

    private Optional<Boolean> enabled = Optional.empty();
    private Deadline stale = Deadline.now();

    boolean get(TraefikApi api) {
        if (enabled.isEmpty() || stale.hasPassed()) {
            stale = Deadline.after(KEPT);
            enabled = Optional.of(api.usesTlsChallenge());
        }
        return enabled.orElse(false);
    }

    void forget() {
        enabled = Optional.empty();
    }
}
