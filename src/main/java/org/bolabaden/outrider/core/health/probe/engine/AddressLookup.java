package org.bolabaden.outrider.core.health.probe.engine;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.bolabaden.outrider.core.health.probe.FailureReason;

/**
 * The first step of a check: finds its backend's addresses, at once or after a lookup, and hands the check back to the
 * scheduler. Confined to the loop's thread.
 *
 * @param resolver resolves the names that checks connect to
 * @param deadlines the queue in which a check waits for its lookup
 * @param clock supplies {@link System#nanoTime()}
 */
record AddressLookup(
        Resolver resolver,
        ForbiddenBackendAddressDetector proxied,
        DueTimePriorityQueue<CheckStepWithDeadline> deadlines,
        LongSupplier clock,
        CheckScheduler checks) {
    /** Starts the check by finding its backend's addresses. */
    void find(ScheduledCheck scheduled, long now) {
        scheduled.startedNanos = now;
        scheduled.dnsNanos = 0;
        switch (proxied.find(scheduled, now).orElse(null)) {
            case Resolver.Result.Pending pending ->
                await(scheduled, pending.lookup(), now, then -> find(scheduled, then));
            case Resolver.Result.Failed failed
            when failed.word().equals(FailureReason.LOOPBACK) -> checks.unresolved(scheduled, failed.word(), now);
            case null, default -> lookUp(scheduled, now);
        }
    }

    private void lookUp(ScheduledCheck scheduled, long now) {
        if (scheduled.prepared.literal.isPresent()) {
            checks.arrived(scheduled, now);
            return;
        }
        String checked = scheduled.prepared.address.host();
        switch (resolver.find(checked, now)) {
            case Resolver.Result.Pending pending ->
                await(
                        scheduled,
                        pending.lookup(),
                        now,
                        then -> onResult(scheduled, resolver.find(checked, then), then));
            case Resolver.Result known -> onResult(scheduled, known, now);
        }
    }

    private void await(ScheduledCheck scheduled, Resolver.Lookup lookup, long now, LongConsumer next) {
        PendingLookup wait = new PendingLookup(
                scheduled,
                lookup,
                deadlines,
                late -> checks.unresolved(late, lookup.begun() ? "timeout" : Resolver.NOT_ASKED, clock.getAsLong()),
                now);
        scheduled.underWay = wait;
        deadlines.schedule(wait, now + scheduled.prepared.timeoutNanos);
        lookup.whenDone(() -> {
            if (scheduled.underWay != wait) {
                return;
            }
            scheduled.underWay = null;
            deadlines.remove(wait);
            long then = clock.getAsLong();
            scheduled.dnsNanos = wait.nanos(then);
            next.accept(then);
        });
    }

    private void onResult(ScheduledCheck scheduled, Resolver.Result result, long now) {
        switch (result) {
            case Resolver.Result.Found found -> checks.resolved(scheduled, found.addresses(), now);
            case Resolver.Result.Failed failed -> checks.unresolved(scheduled, failed.word(), now);
            case Resolver.Result.Pending pending -> checks.unresolved(scheduled, "failed", now);
        }
    }

    /** A check that waits for the address of its backend. */
    static final class PendingLookup extends CheckStepWithDeadline {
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
}
