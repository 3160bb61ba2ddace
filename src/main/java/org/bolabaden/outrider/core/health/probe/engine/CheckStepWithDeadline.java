package org.bolabaden.outrider.core.health.probe.engine;

/** A running part of a check, which has a deadline. */
abstract class CheckStepWithDeadline extends DueTimePriorityQueue.Entry {
    final ScheduledCheck scheduled;

    CheckStepWithDeadline(ScheduledCheck scheduled) {
        this.scheduled = scheduled;
    }

    /** Called when the task's deadline has passed. */
    abstract void onTimeout(long now);

    /** Ends the task without a result, because the result is no longer needed. */
    abstract void abandon();
}
