package org.bolabaden.outrider.core.health.verdicts;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.FlapDamping;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * Everything that is known of one backend's health. It is immutable, and replaced with each check.
 *
 * @param state the state of the fall/rise machine
 * @param verdict the verdict that follows from that state
 * @param last the last check's result; empty before the first
 * @param transitions how often the verdict became up and down since this process started
 * @param latency how fast the backend answers
 * @param flap its penalty for flapping
 * @param silence its current streak of unanswered checks while it is up; empty if it has none, or the isolation guard
 *     is off
 * @param served whether it has served, and no proven check has found it dead since
 */
public record BackendHealth(
        State state,
        BackendVerdict verdict,
        Optional<ProbeResult> last,
        Transitions transitions,
        HealthCheckLatency latency,
        FlapPenalty flap,
        Optional<TimeoutStreak> silence,
        boolean served) {

    /**
     * The fall/rise state machine of one backend: every state is a type, and {@link #next} is all there is to it.
     *
     * <pre>
     *               pass                    fail                     fail, the fall-th in a row
     *  Unverified ───────► Up ◄──────────────────────► Falling(1..) ──────────────────────────► Down
     *      │                        pass                                                       │  ▲
     *      │ fail                                                                         pass │  │ fail
     *      └────────────────────────────► Down          Up ◄───────── Rising(1..) ◄────────────┘──┘
     *                                                     pass, the rise-th in a row
     * </pre>
     *
     * <p>HAProxy counts in the same way, but from its configuration a server starts as up and gets traffic before any
     * check. Here the first check decides at once, in either direction, because no earlier evidence weighs against it.
     */
    public sealed interface State {
        /** No check has finished yet. */
        record Unverified() implements State {}

        /** The backend is in rotation, and its last check passed. */
        record Up() implements State {}

        /**
         * The backend is still in rotation, but its last checks failed.
         *
         * @param failures the failures in a row, at least 1 and below the fall threshold
         */
        record Falling(int failures) implements State {}

        /**
         * The backend stays in rotation although enough checks failed: they got no response, and no other host answered
         * either, so this node may be the one that is cut off ({@link TimeoutStreak}). Only the isolation guard leads
         * to this state.
         */
        record Suspected() implements State {}

        /**
         * The backend stays in rotation although enough checks failed: it answers, and this check has never passed, so
         * the check may be wrong ({@link NeverPassedCheckPolicy}). A check that has passed before never leads to this state.
         */
        record Unpassed() implements State {}

        /**
         * The backend stays in rotation although enough checks timed out ({@link BusyBackendDetector}).
         *
         * @param proven false while it has given no sign of life
         */
        record Busy(boolean proven) implements State {}

        /** The backend's node has no container for it now. The next check decides at once, as a first check does. */
        record Absent() implements State {}

        /** The backend is out of rotation, and its last check failed. */
        record Down() implements State {}

        /**
         * The backend is still out of rotation, but its last checks passed.
         *
         * @param passes the passes in a row, at least 1 and below the rise threshold
         */
        record Rising(int passes) implements State {}

        /** The state after one more check. */
        default State next(boolean passed, RiseFallThresholds thresholds) {
            return switch (this) {
                case Unverified _, Suspected _, Absent _ -> passed ? new Up() : new Down();
                case Up _, Unpassed _, Busy _ -> passed ? new Up() : failed(1, thresholds);
                case Falling falling -> passed ? new Up() : failed(falling.failures + 1, thresholds);
                case Down _ -> passed ? passed(1, thresholds) : this;
                case Rising rising -> passed ? passed(rising.passes + 1, thresholds) : new Down();
            };
        }

        private static State failed(int times, RiseFallThresholds thresholds) {
            return times >= thresholds.fall() ? new Down() : new Falling(times);
        }

        private static State passed(int times, RiseFallThresholds thresholds) {
            return times >= thresholds.rise() ? new Up() : new Rising(times);
        }

        /** Returns the state after a failed check that must not take a serving backend out. */
        default State excused(RiseFallThresholds thresholds) {
            State next = next(status() == BackendVerdict.Status.DOWN, thresholds);
            return next.status() == status() && !(this instanceof Unpassed) ? next : new Unpassed();
        }

        /**
         * Returns what the state means for traffic. It is never {@link BackendVerdict.Status#HELD}, which depends on history.
         */
        default BackendVerdict.Status status() {
            return switch (this) {
                case Unverified _ -> BackendVerdict.Status.UNVERIFIED;
                case Absent _ -> BackendVerdict.Status.ABSENT;
                case Up _, Falling _, Suspected _, Unpassed _, Busy _ -> BackendVerdict.Status.UP;
                case Down _, Rising _ -> BackendVerdict.Status.DOWN;
            };
        }

        /** Whether the evidence points away from the verdict, so that the next check should come soon. */
        default boolean undecided() {
            return this instanceof Falling || this instanceof Rising;
        }
    }

    /**
     * The rules by which a check's result is judged.
     *
     * @param thresholds how many checks in a row change a verdict
     * @param flap how flapping is damped; empty if it is not
     * @param isolationGuard whether unanswered checks count only when the network is known to work
     * @param policy how much a failure of this check counts
     */
    record Rules(
            RiseFallThresholds thresholds,
            Optional<FlapDamping> flap,
            boolean isolationGuard,
            NeverPassedCheckPolicy policy) {}

    /**
     * Counts the changes of a backend's verdict.
     *
     * @param up the changes to up
     * @param down the changes to down, except from held, which is no event
     */
    public record Transitions(long up, long down) {
        static final Transitions NONE = new Transitions(0, 0);

        private Transitions and(BackendVerdict.Status from, BackendVerdict.Status to) {
            return switch (to) {
                case UP -> from == to ? this : new Transitions(up + 1, down);
                case DOWN -> from == to || from == BackendVerdict.Status.HELD ? this : new Transitions(up, down + 1);
                case HELD, UNVERIFIED, ABSENT -> this;
            };
        }
    }

    /** Returns when the certificate that the last check saw expires; empty if the check made no TLS handshake. */
    public Optional<Instant> certificateExpiry() {
        return last.flatMap(check -> check.details().certificateExpiry());
    }

    /** A backend of which nothing is known: no traffic before its first passed check. */
    public static BackendHealth unverified(Instant now) {
        return begun(
                new State.Unverified(),
                now,
                "no check has finished yet",
                Optional.empty(),
                HealthVerdictReason.FIRST_CHECK);
    }

    /**
     * Returns the health of a backend that was serving when Outrider started. It stays up until checks say otherwise.
     *
     * @param address where HAProxy sends its sessions
     */
    public static BackendHealth adopted(Instant now, InetAddress address) {
        return begun(
                new State.Up(),
                now,
                "it was serving when Outrider started",
                Optional.of(address),
                HealthVerdictReason.ADOPTED);
    }

    private static BackendHealth begun(
            State state, Instant now, String reason, Optional<InetAddress> address, HealthVerdictReason rule) {
        return new BackendHealth(
                state,
                new BackendVerdict(state.status(), now, reason, address, rule, Evidence.NONE),
                Optional.empty(),
                Transitions.NONE,
                HealthCheckLatency.UNKNOWN,
                FlapPenalty.NONE,
                Optional.empty(),
                state instanceof State.Up);
    }

    /** The HTTP status of the last check; 0: none. */
    public int lastStatus() {
        return last.map(ProbeResult::status).orElse(0);
    }

    /**
     * Returns the backend's health after one more check, judged by rise and fall alone.
     *
     * @param finished when the check ended
     */
    public BackendHealth after(ProbeResult result, Instant finished, RiseFallThresholds thresholds) {
        return after(result, finished, new Rules(thresholds, Optional.empty(), false, NeverPassedCheckPolicy.FULL));
    }

    /** Returns the backend's health after one more check, judged by the given rules. */
    BackendHealth after(ProbeResult result, Instant finished, Rules rules) {
        if (staysUpAfter(result)) {
            FlapPenalty flapped = flap.after(FlapPenalty.Step.NONE, finished, rules.flap());
            return new BackendHealth(
                    state,
                    verdict,
                    Optional.of(result),
                    transitions,
                    latency.after(result),
                    flapped,
                    Optional.empty(),
                    true);
        }
        if (result.failure().filter(FailureReason::isForbidden).isPresent()) {
            // A forbidden address is this node's own rule and cannot be a false alert, so the backend is down at once.
            return moved(new State.Down(), Optional.empty(), result, finished, rules);
        }
        if (result.failure().filter(FailureReason::isAbsence).isPresent()) {
            return moved(new State.Absent(), Optional.empty(), result, finished, rules);
        }
        if (served && rules.policy().excuses(result)) {
            return moved(state.excused(rules.thresholds()), Optional.empty(), result, finished, rules);
        }
        boolean stillSilent = state instanceof State.Busy && BusyBackendDetector.isLate(result);
        State next = stillSilent ? new State.Down() : state.next(result.passed(), rules.thresholds());
        Optional<TimeoutStreak> streak = Optional.empty();
        if (rules.isolationGuard()
                && state.status() == BackendVerdict.Status.UP
                && ReachabilityEvidence.silent(result)) {
            TimeoutStreak silent = silence.orElseGet(() -> TimeoutStreak.begun(finished, verdict));
            if (next.status() == BackendVerdict.Status.DOWN) {
                TimeoutStreak.Weight weight = silent.weight(result.at());
                if (weight == TimeoutStreak.Weight.WORTHLESS) {
                    // The network came back meanwhile, so this failure is the first of a new streak.
                    silent = TimeoutStreak.begun(finished, silent.before());
                    next = new State.Up().next(false, rules.thresholds());
                }
                boolean counts = weight == TimeoutStreak.Weight.COUNTS;
                next = counts || next.status() == BackendVerdict.Status.UP ? next : new State.Suspected();
            }
            streak = next.status() == BackendVerdict.Status.UP ? Optional.of(silent) : Optional.empty();
        }
        return moved(next, streak, result, finished, rules);
    }

    /**
     * Returns the backend's health after another host answered. A suspected backend goes down or is cleared; for any
     * other, the evidence is kept until its streak of failures is judged.
     */
    BackendHealth afterEvidence(ReachabilityEvidence evidence, Instant now, Rules rules) {
        if (silence.isEmpty() || last.isEmpty()) {
            return this;
        }
        TimeoutStreak streak = silence.get().with(evidence);
        if (!(state instanceof State.Suspected)) {
            return new BackendHealth(state, verdict, last, transitions, latency, flap, Optional.of(streak), served);
        }
        return switch (streak.weight(last.get().at())) {
            case UNKNOWN -> this;
            case COUNTS -> moved(new State.Down(), Optional.empty(), last.get(), now, rules);
            case WORTHLESS -> {
                BackendVerdict as = streak.before().at(verdict.address());
                yield new BackendHealth(new State.Up(), as, last, transitions, latency, flap, Optional.empty(), served);
            }
        };
    }

    /** Returns true if the result leaves a healthy backend's verdict as it is, as nearly all results do. */
    private boolean staysUpAfter(ProbeResult result) {
        return result.passed()
                && state instanceof State.Up
                && verdict.up()
                && !verdict.adopted()
                && verdict.rule() != HealthVerdictReason.NEEDED
                && !flap.heldDown()
                && verdict.address().isPresent()
                && result.address().isPresent()
                && verdict.address().get().equals(result.address().get().getAddress());
    }

    private BackendHealth moved(
            State next, Optional<TimeoutStreak> streak, ProbeResult result, Instant now, Rules rules) {
        HealthCheckLatency measured =
                next.status() == BackendVerdict.Status.DOWN ? HealthCheckLatency.UNKNOWN : latency.after(result);
        FlapPenalty flapped = flap.after(flapStep(next, result, now), now, rules.flap());
        BackendVerdict judged = new BackendVerdictRules(this, next, flapped, result, rules).at(now);
        judged = judged.at(address(result, judged));
        Transitions counted = transitions.and(verdict.status(), judged.status());
        boolean credited = rules.policy().proven();
        boolean serves = next.status() == BackendVerdict.Status.UP || (served && !credited);
        return new BackendHealth(next, judged, Optional.of(result), counted, measured, flapped, streak, serves);
    }

    /** A backend that only paused is not flapping. Whether a hang was a pause shows when it ends. */
    private FlapPenalty.Step flapStep(State next, ProbeResult result, Instant now) {
        FlapPenalty.Step step = FlapPenalty.Step.of(state, next);
        return switch (step) {
            case NEAR_MISS ->
                BusyBackendDetector.isLate(result)
                                || last.filter(BusyBackendDetector::isLate).isPresent()
                        ? FlapPenalty.Step.NONE
                        : step;
            case FELL -> BusyBackendDetector.isLate(result) ? FlapPenalty.Step.PAUSED : step;
            case ROSE -> hangs() ? FlapPenalty.Step.afterHang(Duration.between(verdict.since(), now)) : step;
            default -> step;
        };
    }

    /** Returns true if the backend is down because it took connections and did not answer in time. */
    boolean hangs() {
        return verdict.status() == BackendVerdict.Status.DOWN
                && verdict.evidence()
                        .lastFailure()
                        .filter(reason -> reason.kind().equals(FailureReason.Kind.RESPONSE_TIMEOUT))
                        .isPresent();
    }

    /** Returns the health of a backend that serves because of its pool's load, whatever its checks in a row say. */
    BackendHealth serving(State next, ProbeResult result, Instant now, HealthVerdictReason rule, String reason) {
        BackendVerdict judged = verdict.up() && verdict.reason().equals(reason)
                ? verdict
                : new BackendVerdict(
                        BackendVerdict.Status.UP,
                        verdict.up() ? verdict.since() : now,
                        reason,
                        verdict.address(),
                        rule,
                        new Evidence(1, result.failure().or(verdict.evidence()::lastFailure), 0, Optional.empty()));
        return new BackendHealth(
                next,
                judged.at(address(result, judged)),
                Optional.of(result),
                transitions.and(verdict.status(), judged.status()),
                latency,
                flap.heldDown() ? FlapPenalty.NONE : flap,
                Optional.empty(),
                true);
    }

    private Optional<InetAddress> address(ProbeResult result, BackendVerdict judged) {
        boolean adopted = verdict.adopted()
                || silence.filter(streak -> streak.before().adopted()).isPresent();
        // A backend that is up only because it served before Outrider started keeps the address that HAProxy uses. That
        // is no worse than an address whose check has just failed.
        return adopted && judged.up() && !result.passed()
                ? verdict.address()
                : result.address().map(InetSocketAddress::getAddress).or(verdict::address);
    }

    /** Returns the status if the last check agrees with it (up after a pass, down after a failure), else empty. */
    Optional<BackendVerdict.Status> settled() {
        boolean up = state instanceof State.Up && verdict.status() == BackendVerdict.Status.UP;
        boolean down = state instanceof State.Down;
        return up || down ? Optional.of(verdict.status()) : Optional.empty();
    }

    /**
     * Returns true if this backend's checks go unanswered and no other host has answered since, so that this node's own
     * network may be at fault.
     */
    boolean failedWithoutEvidence() {
        return silence.filter(streak -> streak.worked().isEmpty()).isPresent();
    }

    /** Returns when the backend came back after being down; empty if it is not up, or was never down. */
    public Optional<Instant> recovered() {
        return verdict.up() && transitions.down() > 0 ? Optional.of(verdict.since()) : Optional.empty();
    }
}
