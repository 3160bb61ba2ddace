package org.bolabaden.outrider.features.fleet.containerhealth;

import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy.Urgency;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;

/** Decides how long a check through an edge may wait for that edge's rate limiter. Pure. */
final class HealthCheckThrottlingPolicy {
    private HealthCheckThrottlingPolicy() {}

    /**
     * Returns the urgency of a check that Outrider chose itself.
     *
     * @param suspected whether a cheaper check, or a client's error, suggests that the container has just failed
     */
    static Urgency ofDiscovered(State state, boolean suspected) {
        return switch (state) {
            case State.Falling _ -> Urgency.URGENT;
            case State.Up _, State.Unpassed _, State.Busy _, State.Suspected _ ->
                suspected ? Urgency.URGENT : Urgency.ROUTINE;
            case State.Unverified _, State.Rising _ -> Urgency.FIRST;
            case State.Down _, State.Absent _ -> Urgency.ROUTINE;
        };
    }

    /**
     * Returns the urgency of a check from services.yaml. A backend in service keeps the user's pace, unless its edge
     * answers late.
     */
    static Urgency ofConfigured(State state, boolean edgeAnswersLate) {
        return state.status() == BackendVerdict.Status.UP && !edgeAnswersLate
                ? Urgency.AT_ONCE
                : ofDiscovered(state, false);
    }
}
