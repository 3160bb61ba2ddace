package org.bolabaden.outrider.core.health.probe.engine;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.bolabaden.outrider.core.health.probe.ProbeStatistics;

/**
 * The probe loop's counters, which other threads may read. Only the loop writes them, and without memory fences, since
 * a whole check costs little more than a fence.
 */
final class ProbeCounters {
    private final AtomicLong backends = new AtomicLong();
    private final AtomicLong inFlight = new AtomicLong();
    private final AtomicLong postponed = new AtomicLong();
    private final AtomicLong lastIteration = new AtomicLong(System.nanoTime());

    void postponed() {
        postponed.lazySet(postponed.getPlain() + 1);
    }

    void iterated(long now, int backendCount, int inFlightCount) {
        lastIteration.lazySet(now);
        backends.lazySet(backendCount);
        inFlight.lazySet(inFlightCount);
    }

    ProbeStatistics snapshot() {
        return new ProbeStatistics(
                backends.get(),
                inFlight.get(),
                postponed.get(),
                Duration.ofNanos(System.nanoTime() - lastIteration.get()));
    }
}
