package org.bolabaden.outrider.core.health.probe.engine;

import java.time.Duration;
import java.util.function.Consumer;

/** A check that waits for the address of its backend. */
final class PendingLookup extends CheckStepWithDeadline {
    /** How much longer a check waits when all lookup threads are busy, which is not its backend's fault. */
    private static final long MAX_QUEUE_WAIT = Duration.ofSeconds(5).toNanos();

    private final Resolver.Lookup lookup;
    private final DueTimePriorityQueue<CheckStepWithDeadline> deadlines;
    private final Consumer<ScheduledCheck> timedOut;
    private final long since;

    PendingLookup(
            ScheduledCheck scheduled,
            Resolver.Lookup lookup,
            DueTimePriorityQueue<CheckStepWithDeadline> deadlines,
            Consumer<ScheduledCheck> timedOut,
            long now) {
        super(scheduled);
        this.lookup = lookup;
        this.deadlines = deadlines;
        this.timedOut = timedOut;
        this.since = now;
    }

    /** Returns the part of the check's wait in which the lookup really ran, in nanoseconds. */
    long nanos(long now) {
        return Math.min(lookup.nanos(), now - since);
    }

    @Override
    void onTimeout(long now) {
        long timeout = scheduled.prepared.timeoutNanos;
        long begun = lookup.begun() ? Math.max(lookup.begunAt(), since) : now;
        boolean overdue = now - begun >= timeout || now - since >= timeout + MAX_QUEUE_WAIT;
        if (overdue) {
            timedOut.accept(scheduled);
        } else {
            deadlines.schedule(this, Math.min(begun + timeout, since + timeout + MAX_QUEUE_WAIT));
        }
    }

    @Override
    void abandon() {
        // The lookup goes on, and its result serves the next check.
    }
}
