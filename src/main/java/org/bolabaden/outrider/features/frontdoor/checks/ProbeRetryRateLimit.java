package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Limits the repeated requests of all request paths that are known to fail. They take turns, so an auth server that
 * takes hundreds of names down costs the proxy no more than six names would. When one request path works again, each
 * other gets a request at once. Not thread-safe.
 */
final class ProbeRetryRateLimit {
    private static final int AT_ONCE = 2;
    private static final Duration APART = Duration.ofSeconds(1);
    // One request path that comes and goes must not have all others asked each time.
    private static final Duration BETWEEN_SWEEPS = Duration.ofSeconds(30);

    private Instant nextSlot = Instant.MIN;
    private Instant swept = Instant.MIN;
    private int failing;

    /** Returns the request paths that may send their request now, if one is due. */
    List<PathProbeHistory> admit(Collection<PathProbeHistory> all, Instant now) {
        List<PathProbeHistory> known =
                all.stream().filter(PathProbeHistory::isKnownToFail).toList();
        if (known.size() < failing && !now.isBefore(swept.plus(BETWEEN_SWEEPS))) {
            swept = now;
        }
        failing = known.size();
        List<PathProbeHistory> admitted = known.stream()
                .filter(history -> history.isDue(now))
                .sorted(Comparator.comparing(PathProbeHistory::answeredAt))
                .limit(now.isBefore(nextSlot) ? 0 : AT_ONCE)
                .toList();
        if (!admitted.isEmpty()) {
            nextSlot = now.plus(APART);
        }
        return all.stream()
                .filter(history ->
                        !history.isKnownToFail() || history.answeredAt().isBefore(swept) || admitted.contains(history))
                .toList();
    }
}
