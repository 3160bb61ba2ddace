package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.FlapDamping;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;

/**
 * Derives the verdict from one step of the fall/rise machine, with the deciding rule, the evidence and the reason in
 * words. While nothing changes that matters, the very same verdict object is kept.
 *
 * @param before the backend's health before the check
 * @param next the machine's new state
 * @param flap the flap penalty after the step
 * @param result the result of the check that caused the step
 * @param rules the rules by which it was judged
 */
record BackendVerdictRules(
        BackendHealth before, State next, FlapPenalty flap, ProbeResult result, BackendHealth.Rules rules) {
    private static final String FORBIDDEN =
            "its name resolves to this node's own loopback, which services.yaml may not use here:"
                    + " give the node an address under 'nodes:' in services.yaml, or set 'use_loopback: true' under"
                    + " registry_may in watcher.yaml";

    private static final Map<FailureReason, String> ABSENCES = Map.of(
            FailureReason.PRIMARY_IN_READ_POOL,
            "it is the primary, and this service is for its replicas",
            FailureReason.STANDBY,
            "it is a standby: it answers, but the check expects another role",
            FailureReason.STANDBY_IN_HAPROXY,
            "it is a standby: it answers, but HAProxy's check expects another role",
            FailureReason.MAINTENANCE_IN_HAPROXY,
            "it is in maintenance in HAProxy",
            FailureReason.STOPPING,
            "its container is being stopped",
            FailureReason.STARTING,
            "its container is starting",
            FailureReason.ONE_OFF,
            "a one-off container of 'docker compose run' has the same labels, and would receive traffic");

    BackendVerdict at(Instant now) {
        BackendVerdict was = before.verdict();
        boolean suspected = next instanceof State.Suspected;
        if (next instanceof State.Unpassed) {
            return was.rule() == HealthVerdictReason.NEVER_PASSED && was.up() ? was : unpassed(now);
        }
        if (suspected) {
            return was.rule() == HealthVerdictReason.ISOLATION ? was : suspicion(now);
        }
        if (before.state() instanceof State.Suspected && next.status() == Status.UP) {
            was = before.silence().map(TimeoutStreak::before).orElse(was);
        }
        if (result.failure().filter(FailureReason::isForbidden).isPresent()) {
            return was.isForbidden() ? was : verdict(Status.DOWN, now, FORBIDDEN, HealthVerdictReason.FALL, 1);
        }
        Status status = next.status() == Status.UP && flap.heldDown() ? Status.HELD : next.status();
        boolean sameHold = flap.heldDownSince().equals(was.evidence().heldDownSince());
        if (status == was.status() && sameHold) {
            if (status == Status.DOWN && !lastFailure().equals(was.evidence().lastFailure())) {
                return verdict(
                        status,
                        now,
                        "its health checks keep failing, with a new error: " + failure(),
                        was.rule(),
                        was.evidence().checks());
            }
            if (status == Status.ABSENT && !absence().equals(was.reason())) {
                return verdict(status, now, absence(), HealthVerdictReason.ABSENT, 1);
            }
            if (result.passed()
                    && (was.rule() == HealthVerdictReason.BUSY || was.rule() == HealthVerdictReason.NEEDED)) {
                return verdict(status, now, "its checks pass in time again", HealthVerdictReason.RISE, 1);
            }
            return was.adopted() && result.passed() ? confirmed(was, now) : was;
        }
        return switch (status) {
            case UNVERIFIED -> was;
            case UP -> up(was, now);
            case HELD ->
                verdict(
                        status,
                        now,
                        held(now),
                        HealthVerdictReason.FLAP,
                        rules.thresholds().rise());
            case ABSENT -> verdict(status, now, absence(), HealthVerdictReason.ABSENT, 1);
            case DOWN -> down(now);
        };
    }

    private String absence() {
        return result.failure().map(ABSENCES::get).orElse("its node no longer runs a container for this service");
    }

    private BackendVerdict confirmed(BackendVerdict was, Instant now) {
        String served = was.rule() == HealthVerdictReason.NEVER_PASSED
                ? "it was kept in service despite failing" + " checks"
                : was.reason();
        return verdict(
                was.status(), now, served + ", and a check has passed since", HealthVerdictReason.FIRST_CHECK, 1);
    }

    private BackendVerdict unpassed(Instant now) {
        String why = lastFailure().map(rules.policy()::remedy).orElse("");
        return verdict(
                Status.UP,
                now,
                "it was serving and stays in service, though Outrider's health check has never passed: " + why,
                HealthVerdictReason.NEVER_PASSED,
                rules.thresholds().fall());
    }

    private BackendVerdict up(BackendVerdict was, Instant now) {
        if (before.state() instanceof State.Unverified || was.status() == Status.ABSENT) {
            return verdict(Status.UP, now, "its first check passed", HealthVerdictReason.FIRST_CHECK, 1);
        }
        if (was.status() == Status.HELD) {
            String after = was.evidence()
                    .heldDownSince()
                    .map(since -> ", after " + seconds(Duration.between(since, now)))
                    .orElse("");
            return verdict(
                    Status.UP,
                    now,
                    "it has stopped flapping and returns to service" + after,
                    HealthVerdictReason.FLAP,
                    0);
        }
        int rise = rules.thresholds().rise();
        return verdict(Status.UP, now, rise + " checks in a row passed", HealthVerdictReason.RISE, rise);
    }

    private String failure() {
        return lastFailure().map(Object::toString).orElse("failed")
                + result.details()
                        .output()
                        .filter(line -> !line.isEmpty())
                        .map(line -> " (" + line + ")")
                        .orElse("");
    }

    private BackendVerdict down(Instant now) {
        String why = failure();
        if (before.state() instanceof State.Unverified || before.state() instanceof State.Absent) {
            return verdict(Status.DOWN, now, "its first check failed: " + why, HealthVerdictReason.FIRST_CHECK, 1);
        }
        int fall = rules.thresholds().fall();
        String reason = fall + " checks in a row failed, the last: " + why;
        if (flap.heldDown()) {
            reason += "; it is flapping (" + penalty(now) + "), so that it stays out even when its checks pass";
        }
        boolean doubtful = before.served() && !rules.policy().proven();
        return verdict(
                Status.DOWN, now, reason, doubtful ? HealthVerdictReason.NEVER_PASSED : HealthVerdictReason.FALL, fall);
    }

    private BackendVerdict suspicion(Instant now) {
        int fall = rules.thresholds().fall();
        String why = lastFailure().map(Object::toString).orElse("failed");
        return verdict(
                before.verdict().status(),
                now,
                fall + " checks in a row failed, the last: " + why
                        + "; but no other host has responded since, so this node may be isolated: the backend keeps its state",
                HealthVerdictReason.ISOLATION,
                fall);
    }

    private String held(Instant now) {
        return "its checks pass, but it is flapping (" + penalty(now) + "): it returns to service"
                + rules.flap()
                        .map(damping -> " when the penalty is below " + damping.reuse() + ", in "
                                + seconds(flap.until(damping.reuse(), now)) + " if it stays up")
                        .orElse("");
    }

    private BackendVerdict verdict(Status status, Instant now, String reason, HealthVerdictReason rule, int checks) {
        BackendVerdict was = before.verdict();
        Instant since = status == was.status() ? was.since() : now;
        int penalty = (int) Math.round(flap.penalty(now));
        Evidence evidence = new Evidence(checks, lastFailure(), penalty, flap.heldDownSince());
        return new BackendVerdict(status, since, reason, was.address(), rule, evidence);
    }

    private Optional<FailureReason> lastFailure() {
        return result.failure().or(before.verdict().evidence()::lastFailure);
    }

    private String penalty(Instant now) {
        return "flap penalty " + Math.round(flap.penalty(now))
                + rules.flap()
                        .map(FlapDamping::ceiling)
                        .map(max -> " of " + max)
                        .orElse("");
    }

    private static String seconds(Duration duration) {
        return Math.max(1, (duration.toMillis() + 999) / 1_000) + " s";
    }
}
