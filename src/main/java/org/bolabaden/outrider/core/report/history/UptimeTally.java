package org.bolabaden.outrider.core.report.history;

import java.util.Optional;

/** The seconds for which a service or node was observed, and how many of them it was down. */
record UptimeTally(long seen, long down) {
    static final UptimeTally NONE = new UptimeTally(0, 0);

    UptimeTally plus(UptimeTally other) {
        return new UptimeTally(seen + other.seen, down + other.down);
    }

    /** Returns the uptime in per cent, rounded down to three places so that 100 means no failure at all. */
    Optional<Double> percent() {
        return seen == 0 ? Optional.empty() : Optional.of(Math.floorDiv(100_000 * (seen - down), seen) / 1_000.0);
    }

    char letter() {
        if (seen == 0) {
            return '-';
        }
        return down == 0 ? 'u' : 2 * down < seen ? 'p' : 'd';
    }
}
