package org.bolabaden.outrider.core.plan;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.Topic;
import org.bolabaden.outrider.support.observe.Trigger;
import org.bolabaden.outrider.support.time.Deadline;

/** Holds the plan that went to the appliers last, and lets callers wait for one. Safe for use by several threads. */
public final class LatestPlan implements Trigger {
    private static final Duration MAX_PLANNING = Duration.ofSeconds(2);

    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong expected = new AtomicLong();
    private final ObservableValue<Optional<PlanToApply>> latest =
            new ObservableValue<>(Optional.empty(), (_, _) -> true);

    /** Each plan, before the appliers get it. */
    public final Topic<PlanToApply> made = new Topic<>();

    /** The number of each plan that HAProxy was read back to have. */
    public final Topic<Long> applied = new Topic<>();

    @Override
    public void onChange(Runnable listener) {
        latest.onChange(listener);
    }

    /** Returns a new sequence number for the next plan. Call it before reading the plan's inputs. */
    public long begin() {
        return numbers.incrementAndGet();
    }

    /** The number of the plan that was begun last. */
    public long begun() {
        return numbers.get();
    }

    /** Notes that the plans begun so far lack an operator's change. The caller asks for a new one. */
    public void expectNext() {
        expected.accumulateAndGet(begun() + 1, Math::max);
    }

    /** Returns true if the latest plan has all changes of {@link #expectNext}. */
    public boolean isAsExpected() {
        return plan().sequence() >= expected.get();
    }

    /** Waits for a plan with all changes of {@link #expectNext}, for at most two seconds. */
    public void awaitExpected() {
        try {
            var _ = isAsExpected() || await(_ -> isAsExpected(), MAX_PLANNING);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the latest plan update, or empty if there was none yet. */
    public Optional<PlanToApply> get() {
        return latest.get();
    }

    /** Returns the latest plan, or {@link Plan#EMPTY} if there was none yet. */
    public Plan plan() {
        return get().map(PlanToApply::plan).orElse(Plan.EMPTY);
    }

    /** Returns the plan as the operator sees it, with the names that are gone and without those that have ended. */
    public Plan expected() {
        Plan plan = plan();
        return plan.fleet().expected(plan);
    }

    public synchronized void set(PlanToApply next) {
        latest.set(Optional.of(next));
        notifyAll();
    }

    /**
     * Waits until the latest plan satisfies the predicate.
     *
     * @return true if it did within the given time
     */
    public synchronized boolean await(Predicate<PlanToApply> fits, Duration within) throws InterruptedException {
        Deadline deadline = Deadline.after(within);
        while (get().filter(fits).isEmpty()) {
            if (deadline.hasPassed()) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
        }
        return true;
    }
}
