package org.bolabaden.outrider.core.haproxy.sync;

import com.fasterxml.jackson.annotation.JsonValue;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.Optional;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.core.plan.PlanEvidence;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * What Outrider would do to one server now, were it not in a dry run. Pure.
 *
 * @param weights present if the action is {@link WithheldAction#WEIGHTS}
 */
public record WithheldChange(
        WithheldAction action, String why, Optional<LoweredWeight> weights, Optional<ReducedWeight> share) {
    /** The kinds of changes that a dry run withholds. */
    @RegisterForReflection
    @Schema // The API's scanner takes an optional enum for a required one unless it knows the enum already.
    public enum WithheldAction implements LowerCaseEnum {
        MARK_DOWN,
        WEIGHTS,
        EJECT,
        /** Keep clients from a server that is not the confirmed primary. */
        NOT_PRIMARY,
        DRAIN;

        @JsonValue
        @Override
        public String word() {
            return LowerCaseEnum.super.word();
        }
    }

    /**
     * The weights that Outrider would set in a backend.
     *
     * @param own the weight of the server that loses clients
     * @param others the highest weight of the other servers
     */
    @RegisterForReflection
    public record LoweredWeight(int own, int others) {
        public boolean isBelow(LoweredWeight other) {
            return own * other.others < other.own * others;
        }

        public String text() {
            return own + " (others: " + others + ")";
        }
    }

    /** Returns the change for a server that HAProxy uses, and that the plan takes out or drains. */
    static WithheldChange removal(ServerPlan server) {
        return new WithheldChange(removalAction(server), PlanEvidence.of(server), Optional.empty(), Optional.empty());
    }

    private static WithheldAction removalAction(ServerPlan server) {
        if (server.admin() == ServerPlan.Admin.DRAIN) {
            return WithheldAction.DRAIN;
        }
        if (server.isEjected()) {
            return WithheldAction.EJECT;
        }
        return PlanEvidence.isAboutPrimary(server) ? WithheldAction.NOT_PRIMARY : WithheldAction.MARK_DOWN;
    }

    /** Returns true if the server would lose weight for its latency, and not for errors or a slow start. */
    public boolean isForLatency() {
        return share.filter(reduced -> reduced.ground() == ReducedWeight.Ground.SLOW)
                .isPresent();
    }

    /** Returns true if the server would lose weight because its requests fail. */
    public boolean isForErrors() {
        return share.filter(ReducedWeight::isForErrors).isPresent();
    }

    /** Returns the change for a server's line in the status. */
    String sentence() {
        return "Outrider would "
                + switch (action) {
                    case MARK_DOWN -> "mark it down";
                    case WEIGHTS -> "set its weight to " + weights.orElseThrow().text();
                    case EJECT -> "eject it";
                    case NOT_PRIMARY -> "keep clients from it";
                    case DRAIN -> "drain it";
                };
    }
}
