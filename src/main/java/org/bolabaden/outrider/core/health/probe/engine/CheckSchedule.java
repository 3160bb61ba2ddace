package org.bolabaden.outrider.core.health.probe.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.jspecify.annotations.Nullable;

/** Knows which backends are checked, and when each is due. It has no sockets. Confined to the loop's thread. */
final class CheckSchedule {

    // Checks are grouped in steps of at most 17 ms: those that start together wait for each other, which must not show
    // in their latency.
    private static final long MAX_STEP = 1 << 24;

    private final Map<BackendId, ScheduledCheck> byBackend = new HashMap<>();
    private final DueTimePriorityQueue<ScheduledCheck> due = new DueTimePriorityQueue<>();
    private final Consumer<ScheduledCheck> abort;
    private final RandomGenerator random;

    /**
     * Creates an empty schedule.
     *
     * @param abort ends a backend's running check without a result
     */
    CheckSchedule(Consumer<ScheduledCheck> abort, RandomGenerator random) {
        this.abort = abort;
        this.random = random;
    }

    Collection<ScheduledCheck> checks() {
        return byBackend.values();
    }

    int size() {
        return byBackend.size();
    }

    /** Returns the check that is due first, or null if none is scheduled. */
    @Nullable
    ScheduledCheck first() {
        return due.first();
    }

    @Nullable
    ScheduledCheck poll(long now) {
        return due.poll(now);
    }

    /** Replaces the scheduled checks. Unchanged ones go on as before, and the first runs of new ones are spread out. */
    void replace(List<PreparedCheck> preparedChecks, long now) {
        Set<BackendId> kept = HashSet.newHashSet(preparedChecks.size());
        List<ScheduledCheck> added = new ArrayList<>();
        for (PreparedCheck prepared : preparedChecks) {
            kept.add(prepared.backend.id());
            ScheduledCheck known = byBackend.get(prepared.backend.id());
            if (known == null) {
                ScheduledCheck scheduled = new ScheduledCheck(prepared, true);
                byBackend.put(prepared.backend.id(), scheduled);
                added.add(scheduled);
            } else {
                known.regular = true;
                update(known, prepared, now);
            }
        }
        for (ScheduledCheck scheduled : List.copyOf(byBackend.values())) {
            if (!kept.contains(scheduled.prepared.backend.id())) {
                retire(scheduled);
            }
        }
        for (int i = 0; i < added.size(); i++) {
            ScheduledCheck scheduled = added.get(i);
            schedule(
                    scheduled,
                    now + StartStagger.firstDelay(i, added.size(), scheduled.prepared.intervalNanos, random));
        }
    }

    /** Checks the backend now, unless a check of it is running already. */
    void soon(BackendId id, long now) {
        ScheduledCheck scheduled = byBackend.get(id);
        if (scheduled != null && scheduled.scheduled()) {
            scheduled.doubted = true;
            schedule(scheduled, now);
        }
    }

    void doubt(BackendId id) {
        ScheduledCheck scheduled = byBackend.get(id);
        if (scheduled != null) {
            scheduled.doubted = true;
        }
    }

    /** Checks each backend at a random moment within the given time, unless it is due sooner. */
    void within(Collection<BackendId> ids, long nanos, long now) {
        for (BackendId id : ids) {
            ScheduledCheck scheduled = byBackend.get(id);
            long at = now + (long) (nanos * random.nextDouble());
            if (scheduled != null && scheduled.scheduled() && at - scheduled.at() < 0) {
                schedule(scheduled, at);
            }
        }
    }

    /**
     * Checks the backend several times in short succession, without waiting for earlier checks to end. The next regular
     * check starts now, and the extra ones run beside it. Does nothing while such a series is running.
     *
     * @param checks how many checks to make
     * @param spacing the nanoseconds from one start to the next
     */
    void suspect(BackendId id, int checks, long spacing, long now) {
        ScheduledCheck scheduled = byBackend.get(id);
        if (scheduled == null || !scheduled.regular || !scheduled.extras.isEmpty()) {
            return;
        }
        int first = scheduled.scheduled() ? 1 : 0;
        soon(id, now);
        for (int i = first; i < checks; i++) {
            schedule(scheduled.extra(), now + i * spacing);
        }
    }

    /** Completes the future with the result of the backend's running check, or else of one that starts now. */
    void once(PreparedCheck prepared, CompletableFuture<ProbeResult> future, long now) {
        ScheduledCheck known = byBackend.get(prepared.backend.id());
        if (known == null) {
            ScheduledCheck scheduled = new ScheduledCheck(prepared, false);
            scheduled.waiters.add(future);
            byBackend.put(prepared.backend.id(), scheduled);
            schedule(scheduled, now);
        } else if (known.prepared.asksTheSame(prepared)) {
            known.waiters.add(future);
            soon(prepared.backend.id(), now);
        } else {
            // The backend is scheduled with a different check. Its result would not answer this request, and the two
            // checks must not run at once.
            future.completeExceptionally(new IllegalArgumentException(prepared.backend.id()
                    + " is already scheduled with a different health check;" + " request the scheduled check instead"));
        }
    }

    /** Completes the future with the result of a check that starts now, whether or not another of that backend runs. */
    void beside(PreparedCheck prepared, CompletableFuture<ProbeResult> future, long now) {
        ScheduledCheck scheduled = new ScheduledCheck(prepared, false);
        scheduled.waiters.add(future);
        schedule(scheduled, now);
    }

    /**
     * Rounds a due time down so that several checks share it, by at most a sixty-fourth of the delay. Waking up for a
     * check costs more than the check.
     */
    static long withOthers(long due, long delay) {
        return due & -Math.clamp(Long.highestOneBit(delay / 64), 1, MAX_STEP);
    }

    /** Rounds a time up to an instant at which the loop wakes up for other checks. */
    static long nextStep(long time) {
        return (time + MAX_STEP - 1) & -MAX_STEP;
    }

    void schedule(ScheduledCheck scheduled, long at) {
        scheduled.dueNanos = at;
        due.schedule(scheduled, at);
    }

    /** Takes a check off the schedule whose turn at its edge has come. It counts as due from now. */
    void take(ScheduledCheck scheduled, long now) {
        scheduled.dueNanos = now;
        due.remove(scheduled);
    }

    /** Removes a finished check that is not repeated. */
    void forget(ScheduledCheck scheduled) {
        ScheduledCheck regular = scheduled.extraOf;
        if (regular != null) {
            regular.extras.remove(scheduled);
        } else {
            byBackend.remove(scheduled.prepared.backend.id(), scheduled);
        }
    }

    /** Ends a backend's extra checks without a result; its regular check goes on. */
    void dropExtras(ScheduledCheck scheduled) {
        for (ScheduledCheck extra : scheduled.extras) {
            due.remove(extra);
            abort.accept(extra);
        }
        scheduled.extras.clear();
    }

    private void update(ScheduledCheck known, PreparedCheck prepared, long now) {
        boolean otherCheck = !known.prepared.equals(prepared) && !known.prepared.asksTheSame(prepared);
        boolean idle = known.scheduled();
        if (otherCheck) {
            known.doubted = true;
            dropExtras(known);
        }
        if (otherCheck && !idle) {
            abort.accept(known);
        }
        known.change(prepared);
        if (otherCheck) {
            long next = idle ? now + prepared.intervalNanos : now;
            schedule(known, idle && known.at() - next < 0 ? known.at() : next);
        }
    }

    private void retire(ScheduledCheck scheduled) {
        scheduled.regular = false;
        dropExtras(scheduled);
        if (scheduled.waiters.isEmpty()) {
            due.remove(scheduled);
            abort.accept(scheduled);
            byBackend.remove(scheduled.prepared.backend.id());
        }
    }
}
