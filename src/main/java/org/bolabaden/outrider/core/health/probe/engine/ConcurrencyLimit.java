package org.bolabaden.outrider.core.health.probe.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queues checks for a bounded number of places, each a socket or a process. If the system still refuses one, no check
 * is let in for a moment. So our own limits make a check late, but never make it fail. The class has no clock.
 *
 * <p>The check of a silent backend holds its place for a whole timeout. A thousand of them would fill all places, and
 * the death of a backend that serves would be noticed many seconds late. So a sixteenth of the places is kept for
 * backends that have been answering. Apart from that, checks are let in in the order of their arrival.
 */
final class ConcurrencyLimit {
    /** After the system refuses a socket or process, checks pause until some of our own have had time to end. */
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int KEPT_SHARE = 16;

    private final int places;
    private final Deque<ScheduledCheck> answering = new ArrayDeque<>();
    private final Deque<ScheduledCheck> silent = new ArrayDeque<>();
    private long arrivals;
    private int taken;
    private int takenBySilent;
    private boolean paused;
    private long pausedUntil;

    ConcurrencyLimit(int places) {
        this.places = places;
    }

    int taken() {
        return taken;
    }

    /** Returns true if a check is waiting because the limit on concurrent checks is reached. */
    boolean isCrowded() {
        return first() == null && !(answering.isEmpty() && silent.isEmpty());
    }

    void add(ScheduledCheck scheduled) {
        scheduled.arrival = arrivals++;
        scheduled.amongSilent =
                !scheduled.prepared.runsCommand() && scheduled.whole().isSilent();
        queue(scheduled).add(scheduled);
    }

    void remove(ScheduledCheck scheduled) {
        queue(scheduled).remove(scheduled);
    }

    void clear() {
        answering.clear();
        silent.clear();
    }

    private Deque<ScheduledCheck> queue(ScheduledCheck scheduled) {
        return scheduled.amongSilent ? silent : answering;
    }

    /** Returns the longest-waiting check that the limit on concurrent checks allows to start; null if there is none. */
    private @Nullable ScheduledCheck first() {
        if (taken >= places) {
            return null;
        }
        ScheduledCheck quick = answering.peek();
        ScheduledCheck slow = takenBySilent < places - places / KEPT_SHARE ? silent.peek() : null;
        return slow == null || (quick != null && quick.arrival < slow.arrival) ? quick : slow;
    }

    /** Dequeues the next waiting check and counts it as running; null if none waits or none may start. */
    @Nullable
    ScheduledCheck next(long now) {
        paused = paused && pausedUntil - now > 0;
        ScheduledCheck scheduled = paused ? null : first();
        if (scheduled != null) {
            queue(scheduled).remove();
            taken++;
            takenBySilent += scheduled.amongSilent ? 1 : 0;
        }
        return scheduled;
    }

    /** Stops counting the check against the limit on concurrent checks. */
    void release(ScheduledCheck scheduled) {
        taken--;
        takenBySilent -= scheduled.amongSilent ? 1 : 0;
    }

    /** Requeues a check whose socket or process the system refused. It is the first to start after a pause. */
    void refused(ScheduledCheck scheduled, long now) {
        queue(scheduled).addFirst(scheduled);
        paused = true;
        pausedUntil = now + PAUSE;
    }

    /** Returns the nanoseconds until a waiting check may start; at most {@code max}. */
    long idle(long now, long max) {
        if (first() == null) {
            return max;
        }
        return paused ? Math.min(max, pausedUntil - now) : 0;
    }
}
