package org.bolabaden.outrider.probe;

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
import org.bolabaden.outrider.registry.BackendId;
import org.jspecify.annotations.Nullable;

/** Who is checked, and when next. Knows no sockets; confined to the loop's thread. */
final class CheckSchedule {

    // 17 ms. Checks that start together wait for each other, which their latency must not show.
    private static final long WIDEST_STEP = 1 << 24;

    private final Map<BackendId, ScheduledCheck> targets = new HashMap<>();
    private final DueQueue<ScheduledCheck> due = new DueQueue<>();
    private final Consumer<ScheduledCheck> abort;
    private final RandomGenerator random;

    /**
     * An empty roster.
     *
     * @param abort ends what is under way for a target, without a result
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

    /** When the next check is due; null: never. */
    @Nullable
    ScheduledCheck first() {
        return due.first();
    }

    @Nullable
    ScheduledCheck poll(long now) {
        return due.poll(now);
    }

    /** Makes those plans the schedule: unchanged ones go on as they were, the first checks of new ones are spread. */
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

    /** Checks it now, unless a check is under way already. */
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

    /** Checks each within that time, by chance spread over it; one that is due sooner stays so. */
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
     * Checks it several times in short succession, whether or not earlier checks have ended: the one that is due, now, and
     * the others beside it. Nothing happens while that is under way already.
     *
     * @param checks how many
     * @param spacing from start to start, in nanoseconds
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

    /** Answers with the result of the check that is under way, or else of one that starts now. */
    void once(PreparedCheck plan, CompletableFuture<ProbeResult> asker, long now) {
        ScheduledCheck known = targets.get(plan.backend.id());
        if (known == null) {
            ScheduledCheck target = new ScheduledCheck(plan, false);
            target.askers.add(asker);
            targets.put(plan.backend.id(), target);
            schedule(target, now);
        } else if (known.plan.asksTheSame(plan)) {
            known.askers.add(asker);
            soon(plan.backend.id(), now);
        } else {
            // Its own check would run beside the schedule's, and that one's answer is to another question.
            asker.completeExceptionally(new IllegalArgumentException(
                    plan.backend.id() + " is on the schedule with another check; ask with that one"));
        }
    }

    /**
     * A time that other checks are due at too, at most a sixty-fourth of the delay sooner: to wake up for a check costs more than
     * the check.
     */
    static long withOthers(long due, long delay) {
        return due & -Math.clamp(Long.highestOneBit(delay / 64), 1, WIDEST_STEP);
    }

    void schedule(ScheduledCheck target, long at) {
        target.dueNanos = at;
        due.schedule(target, at);
    }

    /** A check that is not repeated is over. */
    void forget(ScheduledCheck target) {
        ScheduledCheck chief = target.echoOf;
        if (chief != null) {
            chief.echoes.remove(target);
        } else {
            targets.remove(target.plan.backend.id(), target);
        }
    }

    /** Ends the checks beside the regular one, without a result. */
    void dropEchoes(ScheduledCheck target) {
        for (ScheduledCheck echo : target.echoes) {
            due.remove(echo);
            abort.accept(echo);
        }
        target.echoes.clear();
    }

    private void update(ScheduledCheck known, PreparedCheck plan, long now) {
        boolean otherCheck = !known.plan.asksTheSame(plan);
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
