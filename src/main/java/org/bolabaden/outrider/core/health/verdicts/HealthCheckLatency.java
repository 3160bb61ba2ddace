package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * How fast a backend answers its checks: an exponentially weighted moving average over those that passed, each an
 * eighth of the new value (the gain of TCP's smoothed round-trip time, RFC 6298). A sample counts as at most four times
 * and at least a quarter of the average, so that a sample that a pause of either machine made a hundred times as long
 * moves the average by three eighths and not by twelve times.
 *
 * @param nanos the average; 0: no sample yet
 * @param samples how many it is made of, counted up to {@value #ENOUGH}
 */
public record HealthCheckLatency(double nanos, int samples) {
    /** The latency before any check has passed. */
    public static final HealthCheckLatency UNKNOWN = new HealthCheckLatency(0, 0);

    private static final double GAIN = 0.125;
    private static final double BOUND = 4;
    // The number of samples after which the average latency is trusted. By then the first sample's weight has fallen to
    // about half (0.875^5).
    private static final int ENOUGH = 5;

    public HealthCheckLatency {
        if (!(nanos >= 0 && nanos < Double.POSITIVE_INFINITY) || samples < 0) {
            throw new IllegalArgumentException("not a latency: " + nanos + " ns of " + samples + " samples");
        }
    }

    /** Returns the average after one more check. A failed check does not count. */
    public HealthCheckLatency after(ProbeResult result) {
        long sample = sample(result.timings());
        if (!result.passed() || sample <= 0) {
            return this;
        }
        if (samples == 0) {
            return new HealthCheckLatency(sample, 1);
        }
        double bounded = Math.clamp((double) sample, nanos / BOUND, nanos * BOUND);
        return new HealthCheckLatency(nanos + GAIN * (bounded - nanos), Math.min(samples + 1, ENOUGH));
    }

    /** Returns the time to the response's first byte, or the connect time for a check that sends no request. */
    private static long sample(ProbeResult.Timings timings) {
        return timings.firstByte() > 0 ? timings.firstByte() : timings.connect();
    }

    /** Returns true if the average has enough samples to be relied on. */
    public boolean settled() {
        return samples >= ENOUGH;
    }

    public Duration average() {
        return Duration.ofNanos(Math.round(nanos));
    }
}
