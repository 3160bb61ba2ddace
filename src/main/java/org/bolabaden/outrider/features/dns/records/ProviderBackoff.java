package org.bolabaden.outrider.features.dns.records;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * The pause after a DNS provider has failed: two seconds, doubled with each failure in a row up to a minute. It varies
 * at random by a fifth, so that nodes that failed together do not retry together.
 */
public final class ProviderBackoff {
    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1));
    private static final double SPREAD = 0.2;

    private ProviderBackoff() {}

    /**
     * Returns the pause before the next attempt.
     *
     * @param failures the failures in a row; 1 or more
     * @param asked the pause that the provider asked for, which is always honoured in full; empty if none
     * @param random a random number from 0 to 1
     */
    public static Duration after(int failures, Optional<Duration> asked, double random) {
        double factor = 1 + SPREAD * (2 * random - 1);
        Duration own = Duration.ofMillis((long) (PAUSES.after(failures).toMillis() * factor));
        // Add jitter, so that nodes that were told the same time do not retry at the same moment.
        return asked.map(time -> time.plusMillis((long) (PAUSES.first().toMillis() * random)))
                .filter(time -> time.compareTo(own) > 0)
                .orElse(own);
    }
}
