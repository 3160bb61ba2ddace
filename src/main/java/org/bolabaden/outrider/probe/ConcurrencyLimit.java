package org.bolabaden.outrider.probe;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks that wait for one of a bounded number of places: of sockets, or of processes. When the system refuses one all the
 * same, no check is let in for a moment; so a check is late by our own limits, and never fails by them. It has no clock.
 *
 * <p>The check of a silent backend holds its place for a whole timeout. A thousand of them would fill all places, and the death of a
 * backend that serves would be noticed many seconds late. So a sixteenth of the places is kept for backends that have been answering.
 * Apart from that, checks are let in in the order of their arrival.
 */
final class ConcurrencyLimit {
    /** Long enough that some of ours are closed, or have ended, by then. */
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

    /** All of that many places are free. */
    ConcurrencyLimit(int places) {
        this.places = places;
    }

    int taken() {
        return taken;
    }

    /** Returns true if a check waits because no place is free for it. */
    boolean isCrowded() {
        return first() == null && !(answering.isEmpty() && silent.isEmpty());
    }

    void add(ScheduledCheck target) {
        target.arrival = arrivals++;
        target.amongSilent = !target.plan.runsCommand() && target.whole().isSilent();
        line(target).add(target);
    }

    void remove(ScheduledCheck target) {
        line(target).remove(target);
    }

    void clear() {
        answering.clear();
        silent.clear();
    }

    private Deque<ScheduledCheck> line(ScheduledCheck target) {
        return target.amongSilent ? silent : answering;
    }

    /** The check that has waited longest among those for which a place is free. */
    private @Nullable ScheduledCheck first() {
        if (taken >= places) {
            return null;
        }
        ScheduledCheck quick = answering.peek();
        ScheduledCheck slow = takenBySilent < places - places / KEPT_SHARE ? silent.peek() : null;
        return slow == null || (quick != null && quick.arrival < slow.arrival) ? quick : slow;
    }

    /** The check that has a place from now on; null: none waits, or none may be let in. */
    @Nullable
    ScheduledCheck next(long now) {
        paused = paused && pausedUntil - now > 0;
        ScheduledCheck target = paused ? null : first();
        if (target != null) {
            line(target).remove();
            taken++;
            takenBySilent += target.amongSilent ? 1 : 0;
        }
        return target;
    }

    /** The place of that check is free again. */
    void release(ScheduledCheck target) {
        taken--;
        takenBySilent -= target.amongSilent ? 1 : 0;
    }

    /** The system refused what the check, whose place is free again, needs: it is the first after a pause. */
    void refused(ScheduledCheck target, long now) {
        line(target).addFirst(target);
        paused = true;
        pausedUntil = now + PAUSE;
    }

    /** How long no check can be let in, in nanoseconds; at most {@code longest}. */
    long idle(long now, long longest) {
        if (first() == null) {
            return longest;
        }
        return paused ? Math.min(longest, pausedUntil - now) : 0;
    }
}
