package org.bolabaden.outrider.core.health.drain;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells how far this machine's clock has been set forward since the start, by NTP or by hand; back is negative. It
 * compares the clock with the kernel's count of elapsed time, which cannot be set.
 */
public final class ClockJumpTracker implements Supplier<Duration> {
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Instant origin;

    public ClockJumpTracker(InstantSource clock, LongSupplier nanos) {
        this.clock = clock;
        this.nanos = nanos;
        origin = clock.instant().minusNanos(nanos.getAsLong());
    }

    @Override
    public Duration get() {
        return Duration.between(origin, clock.instant().minusNanos(nanos.getAsLong()));
    }
}
