package org.bolabaden.outrider.health.probe.engine;

/** A running part of a check, which has a deadline. */
abstract class CheckStepWithDeadline extends DueTimePriorityQueue.Entry {
    final ScheduledCheck target;

    CheckStepWithDeadline(ScheduledCheck target) {
        this.target = target;
    }

    /** Called when the task's deadline has passed. */
    abstract void onTimeout(long now);

    /** Ends the task without a result, because the result is no longer needed. */
    abstract void abandon();
}
