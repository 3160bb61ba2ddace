package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.SlowPace;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;

/**
 * Decides when a backend's next check starts, counted from the start of the last one. There are four speeds.
 *
 * <p>A backend that is up is checked at its interval, randomly shortened so that backends do not fall into step. The
 * interval is never lengthened, so it is the longest time that a fault can go unchecked.
 *
 * <p>An undecided backend (up with failures, or down with passes) is checked at the fast interval, so that the verdict
 * takes (fall - 1) fast checks after the first sign. The fast interval has no jitter: it is short-lived, and a hanging
 * backend's next check should start just as the last one times out.
 *
 * <p>A backend that is down or {@linkplain State.Suspected suspected} is checked at half its interval, to find its
 * recovery soon. With 2 s, 250 ms and rise 2, the mean is 0.5 s to the first pass and 0.25 s to the second.
 *
 * <p>A backend that has been down for long is checked at the slow interval, if that is longer. After ten minutes it is
 * not expected back within a second, and its first pass makes it undecided, and so fast again.
 *
 * @param fast the fast interval
 * @param jitter the largest share by which an interval is shortened; 0 to 0.5
 * @param slow the pace for backends that are down for long, if any
 */
public record CheckInterval(Duration fast, double jitter, Optional<SlowPace> slow) {
    // A container that has been absent for less than this time may only be being recreated, so it is checked fast.
    private static final Duration RESTART = Duration.ofSeconds(10);

    // The checks of fewer backends seldom meet. Those of more would wait for each other, which would show in their
    // latency.
    private static final int MIN_SHARING = 8;
    private static final int MAX_SHARING = 100;

    /**
     * Returns the delay until the backend's next check.
     *
     * @param state the state after the last check
     * @param lasting for how long the verdict has stood
     * @param interval the backend's regular interval
     * @param random a uniform random number from 0 to 1
     */
    public Duration delay(State state, Duration lasting, Duration interval, double random) {
        Duration min = fast.compareTo(interval) < 0 ? fast : interval;
        if (state.undecided()) {
            return min;
        }
        return switch (state) {
            case State.Absent absent when lasting.compareTo(RESTART) < 0 -> min;
            case State.Busy busy when !busy.proven() -> half(interval, min, random);
            case State.Suspected suspected -> half(interval, min, random);
            case State.Down down -> {
                Duration half = half(interval, min, random);
                yield slow.filter(pace -> lasting.compareTo(pace.after()) >= 0)
                        .map(pace -> longer(half, vary(pace.interval(), random)))
                        .orElse(half);
            }
            default -> vary(interval, random);
        };
    }

    /**
     * Returns the delay for a backend that is checked less often: the given pace with jitter, but at least the usual.
     */
    Duration seldom(Duration pace, Duration usual, double random) {
        return longer(usual, vary(pace, random));
    }

    /**
     * Moves a healthy backend's next check to the nearest instant that it shares with others, as far as the jitter
     * allows. Waking up for a check costs more than the check. The default settings leave seven or eight such instants
     * in an interval, which saves a sidecar with twenty backends 10 to 19 % of its CPU.
     *
     * @param delay the backend's own delay
     * @param began when its last check started
     * @param backends how many backends this node checks
     */
    Duration shared(Duration delay, Instant began, Duration interval, int backends) {
        if (backends < MIN_SHARING || backends > MAX_SHARING) {
            return delay;
        }
        long max = interval.toMillis();
        long leeway = (long) (max * jitter);
        long step = Math.ceilDiv(2 * leeway, 3);
        if (step == 0) {
            return delay;
        }
        long start = began.toEpochMilli();
        long nearest = Math.floorDiv(start + delay.toMillis() + step / 2, step);
        long allowed = Math.clamp(nearest, Math.ceilDiv(start + max - leeway, step), Math.floorDiv(start + max, step));
        return Duration.ofMillis(allowed * step - start);
    }

    private Duration half(Duration interval, Duration min, double random) {
        // Duration.dividedBy is avoided: it uses BigDecimal, and costs more than everything else that a result causes
        // here.
        return longer(min, vary(Duration.ofNanos(interval.toNanos() / 2), random));
    }

    private Duration vary(Duration interval, double random) {
        return Duration.ofNanos(Math.round(interval.toNanos() * (1 - jitter * random)));
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
