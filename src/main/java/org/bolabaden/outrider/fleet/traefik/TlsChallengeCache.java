package org.bolabaden.outrider.fleet.traefik;

import java.time.Duration;
import java.util.Optional;

/** Remembers whether Traefik uses TLS-ALPN-01. Asking needs a support dump, and the answer changes only with a restart of Traefik. */
final class TlsChallengeCache {
    private static final Duration KEPT = Duration.ofMinutes(10);

    private Optional<Boolean> answer = Optional.empty();
    private long asked;

    boolean ask(TraefikApi api) {
        if (answer.isEmpty() || System.nanoTime() - asked >= KEPT.toNanos()) {
            asked = System.nanoTime();
            answer = Optional.of(api.usesTlsChallenge());
        }
        return answer.orElse(false);
    }

    void forget() {
        answer = Optional.empty();
    }
}
