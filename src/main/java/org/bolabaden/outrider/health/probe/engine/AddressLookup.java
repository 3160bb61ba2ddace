package org.bolabaden.outrider.health.probe.engine;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.bolabaden.outrider.health.probe.FailureReason;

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
    void find(ScheduledCheck target, long now) {
        target.startedNanos = now;
        target.dnsNanos = 0;
        switch (proxied.find(target, now).orElse(null)) {
            case Resolver.Answer.Pending pending -> await(target, pending.lookup(), now, then -> find(target, then));
            case Resolver.Answer.Failed failed
            when failed.word().equals(FailureReason.LOOPBACK) -> checks.unresolved(target, failed.word(), now);
            case null, default -> look(target, now);
        }
    }

    private void look(ScheduledCheck target, long now) {
        if (target.plan.literal.isPresent()) {
            checks.arrived(target, now);
            return;
        }
        String checked = target.plan.address.host();
        switch (resolver.find(checked, now)) {
            case Resolver.Answer.Pending pending ->
                await(target, pending.lookup(), now, then -> answered(target, resolver.find(checked, then), then));
            case Resolver.Answer known -> answered(target, known, now);
        }
    }

    private void await(ScheduledCheck target, Resolver.Lookup lookup, long now, LongConsumer next) {
        PendingLookup wait = new PendingLookup(
                target,
                lookup,
                deadlines,
                late -> checks.unresolved(late, lookup.begun() ? "timeout" : Resolver.NOT_ASKED, clock.getAsLong()),
                now);
        target.underWay = wait;
        deadlines.schedule(wait, now + target.plan.timeoutNanos);
        lookup.whenDone(() -> {
            if (target.underWay != wait) {
                return;
            }
            target.underWay = null;
            deadlines.remove(wait);
            long then = clock.getAsLong();
            target.dnsNanos = wait.nanos(then);
            next.accept(then);
        });
    }

    private void answered(ScheduledCheck target, Resolver.Answer answer, long now) {
        switch (answer) {
            case Resolver.Answer.Found found -> checks.resolved(target, found.addresses(), now);
            case Resolver.Answer.Failed failed -> checks.unresolved(target, failed.word(), now);
            case Resolver.Answer.Pending pending -> checks.unresolved(target, "failed", now);
        }
    }
}
