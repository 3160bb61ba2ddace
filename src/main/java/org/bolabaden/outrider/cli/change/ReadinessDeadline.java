package org.bolabaden.outrider.cli.change;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How much longer {@code redeploy} waits for a new container. The time in which Docker calls the container starting
 * does not count against the timeout: its first health check comes only after a whole interval, which may be longer.
 *
 * @param timeout what is left of the time for a container that is not starting
 * @param total what is left of the time for any container
 */
record ReadinessDeadline(Duration timeout, Duration total) {
    /**
     * The limit without {@code --timeout}. It runs out well before the drain expires, even for a container that keeps
     * restarting.
     */
    static final ReadinessDeadline USUAL = new ReadinessDeadline(Duration.ofSeconds(60), Duration.ofMinutes(15));

    // A command that was slow leaves the container this long all the same.
    private static final Duration AT_LEAST = Duration.ofSeconds(10);

    /** Returns the limit for {@code --timeout}, which applies even while Docker calls the container starting. */
    static ReadinessDeadline of(Duration timeout) {
        return new ReadinessDeadline(timeout, timeout);
    }

    /** Returns the usual limit cut to that time. One that the user has given stays. */
    ReadinessDeadline within(Duration time) {
        Duration left = Collections.max(List.of(time, AT_LEAST));
        return equals(USUAL) ? of(left) : this;
    }

    ReadinessDeadline after(Duration waited, boolean starting) {
        return new ReadinessDeadline(starting ? timeout : timeout.minus(waited), total.minus(waited));
    }

    boolean isOver() {
        return !timeout.isPositive() || !total.isPositive();
    }
}
