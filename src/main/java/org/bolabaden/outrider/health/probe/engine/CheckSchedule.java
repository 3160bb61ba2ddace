package org.bolabaden.outrider.health.probe.engine;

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
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.jspecify.annotations.Nullable;

/** Knows which backends are checked, and when each is due. It has no sockets. Confined to the loop's thread. */
final class CheckSchedule {

    // Checks are grouped in steps of at most 17 ms: those that start together wait for each other, which must not show
    // in their latency.
    private static final long WIDEST_STEP = 1 << 24;

    private final Map<BackendId, ScheduledCheck> targets = new HashMap<>();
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

    Collection<ScheduledCheck> targets() {
        return targets.values();
    }

    int size() {
        return targets.size();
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
    void replace(List<PreparedCheck> plans, long now) {
        Set<BackendId> kept = HashSet.newHashSet(plans.size());
        List<ScheduledCheck> added = new ArrayList<>();
        for (PreparedCheck plan : plans) {
            kept.add(plan.backend.id());
            ScheduledCheck known = targets.get(plan.backend.id());
            if (known == null) {
                ScheduledCheck target = new ScheduledCheck(plan, true);
                targets.put(plan.backend.id(), target);
                added.add(target);
            } else {
                known.regular = true;
                update(known, plan, now);
            }
        }
        for (ScheduledCheck target : List.copyOf(targets.values())) {
            if (!kept.contains(target.plan.backend.id())) {
                retire(target);
            }
        }
        for (int i = 0; i < added.size(); i++) {
            ScheduledCheck target = added.get(i);
            schedule(target, now + StartStagger.firstDelay(i, added.size(), target.plan.intervalNanos, random));
        }
    }

    /** Checks the backend now, unless a check of it is running already. */
    void soon(BackendId id, long now) {
        ScheduledCheck target = targets.get(id);
        if (target != null && target.scheduled()) {
            target.doubted = true;
            schedule(target, now);
        }
    }

    void doubt(BackendId id) {
        ScheduledCheck target = targets.get(id);
        if (target != null) {
            target.doubted = true;
        }
    }

    /** Checks each backend at a random moment within the given time, unless it is due sooner. */
    void within(Collection<BackendId> ids, long nanos, long now) {
        for (BackendId id : ids) {
            ScheduledCheck target = targets.get(id);
            long at = now + (long) (nanos * random.nextDouble());
            if (target != null && target.scheduled() && at - target.at() < 0) {
                schedule(target, at);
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
        ScheduledCheck target = targets.get(id);
        if (target == null || !target.regular || !target.echoes.isEmpty()) {
            return;
        }
        int first = target.scheduled() ? 1 : 0;
        soon(id, now);
        for (int i = first; i < checks; i++) {
            schedule(target.echo(), now + i * spacing);
        }
    }

    /** Completes the future with the result of the backend's running check, or else of one that starts now. */
    void once(PreparedCheck plan, CompletableFuture<ProbeResult> future, long now) {
        ScheduledCheck known = targets.get(plan.backend.id());
        if (known == null) {
            ScheduledCheck target = new ScheduledCheck(plan, false);
            target.askers.add(future);
            targets.put(plan.backend.id(), target);
            schedule(target, now);
        } else if (known.plan.asksTheSame(plan)) {
            known.askers.add(future);
            soon(plan.backend.id(), now);
        } else {
            // The backend is scheduled with a different check. Its result would not answer this request, and the two
            // checks must not run at once.
            future.completeExceptionally(new IllegalArgumentException(plan.backend.id()
                    + " is already scheduled with a different health check;" + " request the scheduled check instead"));
        }
    }

    /** Completes the future with the result of a check that starts now, whether or not another of that backend runs. */
    void beside(PreparedCheck plan, CompletableFuture<ProbeResult> future, long now) {
        ScheduledCheck target = new ScheduledCheck(plan, false);
        target.askers.add(future);
        schedule(target, now);
    }

    /**
     * Rounds a due time down so that several checks share it, by at most a sixty-fourth of the delay. Waking up for a
     * check costs more than the check.
     */
    static long withOthers(long due, long delay) {
        return due & -Math.clamp(Long.highestOneBit(delay / 64), 1, WIDEST_STEP);
    }

    /** Rounds a time up to an instant at which the loop wakes up for other checks. */
    static long nextStep(long time) {
        return (time + WIDEST_STEP - 1) & -WIDEST_STEP;
    }

    void schedule(ScheduledCheck target, long at) {
        target.dueNanos = at;
        due.schedule(target, at);
    }

    /** Takes a check off the schedule whose turn at its edge has come. It counts as due from now. */
    void take(ScheduledCheck target, long now) {
        target.dueNanos = now;
        due.remove(target);
    }

    /** Removes a finished check that is not repeated. */
    void forget(ScheduledCheck target) {
        ScheduledCheck regular = target.echoOf;
        if (regular != null) {
            regular.echoes.remove(target);
        } else {
            targets.remove(target.plan.backend.id(), target);
        }
    }

    /** Ends a backend's extra checks without a result; its regular check goes on. */
    void dropEchoes(ScheduledCheck target) {
        for (ScheduledCheck echo : target.echoes) {
            due.remove(echo);
            abort.accept(echo);
        }
        target.echoes.clear();
    }

    private void update(ScheduledCheck known, PreparedCheck plan, long now) {
        boolean otherCheck = !known.plan.equals(plan) && !known.plan.asksTheSame(plan);
        boolean idle = known.scheduled();
        if (otherCheck) {
            known.doubted = true;
            dropEchoes(known);
        }
        if (otherCheck && !idle) {
            abort.accept(known);
        }
        known.change(plan);
        if (otherCheck) {
            long next = idle ? now + plan.intervalNanos : now;
            schedule(known, idle && known.at() - next < 0 ? known.at() : next);
        }
    }

    private void retire(ScheduledCheck target) {
        target.regular = false;
        dropEchoes(target);
        if (target.askers.isEmpty()) {
            due.remove(target);
            abort.accept(target);
            targets.remove(target.plan.backend.id());
        }
    }
}
