package org.bolabaden.outrider.core.plan;

import java.time.Instant;
import org.bolabaden.outrider.core.config.Configuration;

/**
 * A plan on its way to the appliers.
 *
 * @param running the registry and settings that it was made from
 * @param undecided whether a backend waits for its first check
 * @param byTime whether only the passing of time called for it
 * @param readAt when the plan's inputs were read
 * @param causedAt the {@link System#nanoTime} of the first event that it answers
 */
public record PlanToApply(
        Plan plan, Configuration running, boolean undecided, boolean byTime, Instant readAt, long causedAt) {
    /**
     * Returns true if both updates have the same service plans, routing and configuration, and agree on whether a first
     * check is pending.
     */
    public boolean sameAs(PlanToApply other) {
        return plan.services().equals(other.plan.services())
                && plan.fleet().equals(other.plan.fleet())
                && plan.holds().equals(other.plan.holds())
                && running.equals(other.running)
                && undecided == other.undecided;
    }
}
