package org.bolabaden.outrider.core.plan;

import org.jspecify.annotations.Nullable;

/**
 * A request for a new plan. It carries no content: the planner reads the present state of everything, so ten causes at
 * once need one plan, and the next request makes up for a lost one.
 *
 * @param at the {@link System#nanoTime} of the change
 * @param time whether only the passing of time caused it
 */
public record ReplanRequest(long at, boolean time) {
    /** Returns a request for a change that happened just now. */
    public static ReplanRequest now() {
        return new ReplanRequest(System.nanoTime(), false);
    }

    /** Merges this request with an earlier one, so that one plan answers both. */
    public ReplanRequest with(@Nullable ReplanRequest earlier) {
        return earlier == null ? this : new ReplanRequest(earlier.at, earlier.time && time);
    }

    /** Returns a request for a new plan because the time that the last plan set for it has come. */
    public static ReplanRequest ofTime() {
        return new ReplanRequest(System.nanoTime(), true);
    }
}
