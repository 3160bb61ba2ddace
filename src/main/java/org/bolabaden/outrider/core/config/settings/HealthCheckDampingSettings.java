package org.bolabaden.outrider.core.config.settings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * How one backend is judged beyond rise and fall; each rule is on unless the settings turn it off.
 * docs/reference/configuration.md#health_checks explains them.
 *
 * @param slowPace how rarely a backend is checked that has been down for long; if empty, as often as any backend that
 *     is down
 * @param flap when a flapping backend is held down; empty for never
 * @param isolation how a network outage is told from dead backends; empty to make no distinction
 * @param flapWritten whether the user has set {@code flap}, so that it also applies beside a hand-written HAProxy
 */
public record HealthCheckDampingSettings(
        Optional<SlowPace> slowPace,
        Optional<FlapDamping> flap,
        Optional<IsolationGuard> isolation,
        boolean flapWritten) {
    public static final HealthCheckDampingSettings DEFAULT = new HealthCheckDampingSettings(
            Optional.of(SlowPace.DEFAULT),
            Optional.of(FlapDamping.DEFAULT),
            Optional.of(IsolationGuard.DEFAULT),
            false);

    /**
     * The slower check interval for backends that have been down for a long time.
     *
     * @param interval the time from the start of one check to the start of the next
     * @param after how long a backend must be down before this interval applies
     */
    public record SlowPace(Duration interval, Duration after) {
        public static final SlowPace DEFAULT = new SlowPace(Duration.ofSeconds(10), Duration.ofMinutes(10));

        public SlowPace {
            if (interval.isNegative() || interval.isZero() || after.isNegative()) {
                throw new IllegalArgumentException(
                        "invalid slow_interval or slow_after: " + interval + " after " + after);
            }
        }
    }

    /**
     * Route flap damping (RFC 2439) for backends: changes cost a penalty of 1000 each, which decays.
     *
     * @param halfLife in which the penalty halves; 1 s to 1 h
     * @param suppress at this penalty a backend that goes down is held down; {@code reuse} to {@code ceiling}
     * @param reuse below this penalty it is trusted again; 1 or more
     * @param ceiling more penalty than this is not counted, which bounds the hold-down; up to 100000
     */
    public record FlapDamping(Duration halfLife, int suppress, int reuse, int ceiling) {
        /**
         * The defaults were chosen by simulation (FlapDampingSimulationTest). With a half-life of 90 s and a limit of
         * 2400, a third change within about 46 s holds a backend down, but two restarts further apart do not. Links
         * that lose 30 to 70 % of the checks caused at most two verdicts in ten minutes in each of thousands of runs,
         * which 60 s and 2500 did not achieve.
         */
        public static final FlapDamping DEFAULT = new FlapDamping(Duration.ofSeconds(90), 2_400, 1_500, 4_000);

        public FlapDamping {
            if (halfLife.compareTo(Duration.ofSeconds(1)) < 0 || halfLife.compareTo(Duration.ofHours(1)) > 0) {
                throw new IllegalArgumentException("half_life out of range: " + halfLife + " (1s to 1h)");
            }
            if (reuse < 1 || suppress <= reuse || ceiling < suppress || ceiling > 100_000) {
                throw new IllegalArgumentException("expected 0 < reuse < suppress <= ceiling <= 100000, not " + reuse
                        + ", " + suppress + ", " + ceiling);
            }
        }
    }

    /**
     * The hosts that are tried, in addition to other backends, peers and the gateway, to learn whether this node is cut
     * off.
     *
     * @param witnesses the hosts to connect to; any response counts, even a refused connection
     */
    public record IsolationGuard(List<Endpoint> witnesses) {
        public static final IsolationGuard DEFAULT = new IsolationGuard(List.of());

        public IsolationGuard {
            witnesses = List.copyOf(witnesses);
        }
    }
}
