package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.FlapDamping;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;

/**
 * The penalty of a backend that comes and goes: route flap damping (RFC 2439) on the state of the rise/fall
 * machine.
 *
 * <p>Each change of that state adds 1000. A near miss, a run of failures or of passes that ended before it changed
 * anything, adds 250: a backend that is restarted has none, one behind a link that loses packets has one every few
 * seconds, and that tells the two apart. The penalty halves with each half-life. When it stands at the suppress
 * limit or above as the backend goes down, the backend is held down: it is not trusted, although its checks may
 * pass, until the penalty has decayed below the reuse limit. What happens meanwhile adds on, up to a ceiling, so
 * that the wait from the last change on is bounded by the decay from the ceiling to the reuse limit. Coming back
 * never begins a hold-down.
 *
 * <p>Near misses are our addition, modelled on the RFC's smaller penalty for attribute changes. Without them only a
 * half-life of many minutes keeps a link that loses every third check from changing the verdict three times in ten
 * minutes, and then two restarts in five minutes would be punished for twenty.
 *
 * @param penalty the penalty at the time {@code at}; 0 or more
 * @param at when it last changed
 * @param halfLife the time in which the penalty halves
 * @param heldDownSince since when the backend is held down; empty: it is not
 */
public record FlapPenalty(double penalty, Instant at, Duration halfLife, Optional<Instant> heldDownSince) {
    /** The penalty of a backend that has never flapped. */
    static final FlapPenalty NONE = new FlapPenalty(0, Instant.EPOCH, Duration.ofSeconds(1), Optional.empty());

    private static final double CHANGE = 1_000;
    private static final double NEAR_MISS = 250;

    /** What one check meant for the rise/fall machine. */
    enum Step {
        /**
         * The check adds no flapping penalty. Examples are a first check, and a failure that this node's own
         * network may have caused.
         */
        NONE(0),
        /** A run of failures or passes ended before it changed the verdict. */
        NEAR_MISS(FlapPenalty.NEAR_MISS),
        /** The backend went down. */
        FELL(CHANGE),
        /** The backend came up. */
        ROSE(CHANGE),
        /** The backend went down because it answered too late. */
        PAUSED(0),
        /** The backend came up after a hang that was no short pause, and pays for both changes. */
        WOKE(2 * CHANGE);

        private static final Duration SHORT_PAUSE = Duration.ofSeconds(5);

        private final double cost;

        Step(double cost) {
            this.cost = cost;
        }

        static Step afterHang(Duration out) {
            return out.compareTo(SHORT_PAUSE) <= 0 ? NONE : WOKE;
        }

        static Step of(State before, State after) {
            boolean moved = before instanceof State.Absent || after instanceof State.Absent;
            if (before instanceof State.Unverified || after instanceof State.Suspected || moved) {
                return NONE;
            }
            if (before.status() != after.status()) {
                return after.status() == BackendVerdict.Status.DOWN ? FELL : ROSE;
            }
            return before.undecided() && !after.undecided() ? NEAR_MISS : NONE;
        }
    }

    /**
     * The penalty after one more check.
     *
     * @param rules empty: flapping is not damped
     */
    FlapPenalty after(Step step, Instant now, Optional<FlapDamping> rules) {
        if (rules.isEmpty()) {
            return NONE;
        }
        if (step == Step.NONE && heldDownSince.isEmpty()) {
            return this;
        }
        FlapDamping damping = rules.get();
        double next = Math.min(damping.ceiling(), penalty(now) + step.cost);
        Optional<Instant> held = next >= damping.reuse() ? heldDownSince : Optional.empty();
        if (heldDownSince.isEmpty() && (step == Step.FELL || step == Step.PAUSED) && next >= damping.suppress()) {
            held = Optional.of(now);
        }
        return new FlapPenalty(next, now, damping.halfLife(), held);
    }

    /** Returns what is left of the penalty at that time; less than 1 counts as 0. */
    public double penalty(Instant now) {
        if (penalty == 0) {
            return 0;
        }
        // A clock that was set back must not make the penalty grow.
        double elapsed = Math.max(0, Duration.between(at, now).toNanos());
        double left = penalty * Math.pow(2, -elapsed / halfLife.toNanos());
        return left < 1 ? 0 : left;
    }

    /** Returns how long the penalty takes to decay below the reuse limit, if nothing is added. */
    Duration until(int reuse, Instant now) {
        double halvings = Math.log(Math.max(1, penalty(now) / reuse)) / Math.log(2);
        return Duration.ofMillis((long) Math.ceil(halvings * halfLife.toMillis()));
    }

    boolean heldDown() {
        return heldDownSince.isPresent();
    }
}
