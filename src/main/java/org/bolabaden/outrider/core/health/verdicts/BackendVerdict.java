package org.bolabaden.outrider.core.health.verdicts;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * This node's judgement of a backend's health.
 *
 * @param since since when it has that status
 * @param reason the rule and its evidence, in one line for operators
 * @param address the address of its last checks, or HAProxy's address for it while it is only adopted; empty if its
 *     name never resolved
 * @param rule the rule that decided
 * @param evidence the evidence that the rule used
 */
public record BackendVerdict(
        Status status,
        Instant since,
        String reason,
        Optional<InetAddress> address,
        HealthVerdictReason rule,
        Evidence evidence) {
    /** Creates a verdict that was not made on this node: an assumption, or another node's report. */
    public BackendVerdict(Status status, Instant since, String reason, Optional<InetAddress> address) {
        this(status, since, reason, address, HealthVerdictReason.TOLD, Evidence.NONE);
    }

    /** The possible judgements of a backend. */
    public enum Status implements LowerCaseEnum {
        /** No check has finished yet, and the backend is not known to have served before, so it gets no traffic. */
        UNVERIFIED,
        /** The backend may serve. */
        UP,
        /** The backend's checks pass, but it flapped too often to be trusted yet. It serves only if no other is up. */
        HELD,
        /**
         * The backend's node has no container for it now, it is a standby, or it is the primary in a read pool. That is
         * not a fault.
         */
        ABSENT,
        /** The backend must not serve. */
        DOWN
    }

    public boolean up() {
        return status == Status.UP;
    }

    /** Returns true if the backend is up only because it served before, and none of our checks has passed yet. */
    public boolean adopted() {
        return rule == HealthVerdictReason.ADOPTED || (rule == HealthVerdictReason.NEVER_PASSED && up());
    }

    /** Returns true if the backend is down by a check that has never passed, and so may be configured wrongly. */
    public boolean doubtful() {
        return rule == HealthVerdictReason.NEVER_PASSED && status == Status.DOWN;
    }

    /**
     * Returns true if the backend is down because its name resolves to an address that the registry may not use here.
     */
    public boolean isForbidden() {
        return status == Status.DOWN
                && evidence.lastFailure().filter(FailureReason::isForbidden).isPresent();
    }

    public boolean standsBy() {
        return status == Status.ABSENT
                && evidence.lastFailure().filter(FailureReason::isStandby).isPresent();
    }

    /** Returns true if the backend is out only because HAProxy says so. */
    public boolean repeatsHaproxy() {
        return !alive()
                && evidence.lastFailure().filter(FailureReason::isFromHaproxy).isPresent();
    }

    /** Returns true if the backend is down although it answers its check. */
    public boolean answersWrongly() {
        return status == Status.DOWN
                && evidence.lastFailure().filter(FailureReason::isWrongResponse).isPresent();
    }

    /** Returns true if the backend's checks pass: it is up, or only held. */
    public boolean alive() {
        return status == Status.UP || status == Status.HELD;
    }

    /** Returns this verdict with another address. */
    BackendVerdict at(Optional<InetAddress> where) {
        return where.equals(address) ? this : new BackendVerdict(status, since, reason, where, rule, evidence);
    }
}
