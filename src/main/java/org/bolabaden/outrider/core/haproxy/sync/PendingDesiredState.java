package org.bolabaden.outrider.core.haproxy.sync;

import org.bolabaden.outrider.core.plan.Plan;
import org.jspecify.annotations.Nullable;

/**
 * A plan that waits to be applied.
 *
 * @param causedAt the {@link System#nanoTime()} of the change that caused the plan
 */
record PendingDesiredState(Plan plan, long causedAt) {
    /**
     * Replaces a waiting plan with a newer one. The earlier {@code causedAt} is kept, so that the time to apply is
     * measured from the first change.
     */
    static PendingDesiredState newest(@Nullable PendingDesiredState before, PendingDesiredState now) {
        return before == null || before.causedAt() - now.causedAt() > 0
                ? now
                : new PendingDesiredState(now.plan(), before.causedAt());
    }
}
