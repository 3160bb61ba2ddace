package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReasonMapper;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResult.Timings;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Takes each check through its steps: it becomes due, it waits for its edge's rate limit, its name is resolved, it
 * waits for a free connection, it runs, its result is reported, and it is scheduled again. Only the probe loop's thread
 * may use this class.
 */
final class CheckScheduler {
    /**
     * The most checks that start in one iteration of the loop, so that running checks get their bytes read in between.
     */
    private static final int BURST = 64;

    /**
     * A check that waits for its edge stays on the schedule, and is due again after this time. Its result may be known
     * by then.
     */
    private static final long RECONSIDERED_AFTER = Duration.ofSeconds(1).toNanos();

    private final ThrottledCheckQueues edges = new ThrottledCheckQueues();
    private final CheckSchedule schedule;
    private final DueTimePriorityQueue<CheckStepWithDeadline> deadlines = new DueTimePriorityQueue<>();
    private final RunningChecks running;
    private final ProbeLoop loop;
    private final AddressLookup lookup;
    private final ResultDispatcher dispatcher;
    private final ResourceLimitReporter limits;

    /**
     * Makes a scheduler without checks.
     *
     * @param resolver resolves the host names of the backends
     */
    CheckScheduler(
            int maxConcurrent,
            ProbeLoop loop,
            Resolver resolver,
            ForbiddenBackendAddressDetector proxied,
            ProcessRunner runner,
            ResultDispatcher dispatcher,
            ResourceLimitReporter limits) {
        this.loop = loop;
        this.lookup = new AddressLookup(resolver, proxied, deadlines, loop::now, this);
        this.dispatcher = dispatcher;
        this.limits = limits;
        this.running = new RunningChecks(maxConcurrent, loop, deadlines, runner, dispatcher, limits, this);
        this.schedule = new CheckSchedule(this::abort, RandomGenerator.getDefault());
    }

    CheckSchedule schedule() {
        return schedule;
    }

    RunningChecks running() {
        return running;
    }

    /** Returns how many nanoseconds the loop may sleep unless a socket gets ready; at most {@code max}. */
    long idle(long now, long max) {
        long idle = max;
        ScheduledCheck due = schedule.first();
        if (due != null) {
            idle = Math.min(idle, due.at() - now);
        }
        CheckStepWithDeadline deadline = deadlines.first();
        if (deadline != null) {
            idle = Math.min(idle, deadline.at() - now);
        }
        return Math.max(0, running.idle(now, edges.idle(now, idle)));
    }

    /** Extends the deadlines of the running checks by the time for which this process stood still. */
    void extendDeadlines(long nanos) {
        deadlines.postpone(nanos);
    }

    /** Times out the late checks, then starts those that are due. Call it after all ready bytes were read. */
    void run(long now) {
        for (CheckStepWithDeadline late = deadlines.poll(now); late != null; late = deadlines.poll(now)) {
            late.onTimeout(now);
        }
        for (int begun = 0; begun < BURST; begun++) {
            ScheduledCheck scheduled = schedule.poll(now);
            if (scheduled == null) {
                break;
            }
            if (!skipped(scheduled, now)) {
                due(scheduled, now);
            }
        }
        edges.admit(now, scheduled -> {
            schedule.take(scheduled, now);
            begin(scheduled, now);
        });
        running.start(BURST, now);
        limits.checkRecovery(now);
    }

    private void due(ScheduledCheck scheduled, long now) {
        Optional<CheckThrottlePolicy> throttle = dispatcher.charge(scheduled);
        if (throttle.isPresent()) {
            edges.add(scheduled, throttle.get(), now);
            schedule.schedule(scheduled, now + RECONSIDERED_AFTER);
        } else {
            edges.remove(scheduled);
            begin(scheduled, now);
        }
    }

    private void begin(ScheduledCheck scheduled, long now) {
        scheduled.doubted = false;
        lookup.find(scheduled, now);
    }

    /** Skips a due check that Outrider chose itself, and returns true, if the listener already knows its outcome. */
    private boolean skipped(ScheduledCheck scheduled, long now) {
        if (!scheduled.prepared.isPatient()
                && scheduled.prepared.backend.followed().isEmpty()) {
            return false;
        }
        Optional<Duration> delay = dispatcher.skip(scheduled);
        if (delay.isEmpty()) {
            return false;
        }
        scheduled.doubted = false;
        edges.remove(scheduled);
        if (scheduled.regular) {
            long nanos = delay.get().toNanos();
            schedule.schedule(scheduled, CheckSchedule.withOthers(now + nanos, nanos));
        } else {
            schedule.forget(scheduled);
        }
        return true;
    }

    /**
     * Drops a check, and the combined check that it is part of, without a result. It is due again after an interval.
     */
    void drop(ScheduledCheck check, long now) {
        ScheduledCheck scheduled = check.whole();
        abort(scheduled);
        schedule.schedule(scheduled, now + scheduled.prepared.intervalNanos);
    }

    /**
     * Checks a backend at once if its name no longer resolves to the address that was checked. Another container may
     * have that address now, pass the checks and get the clients. A check that is running at the old address is
     * aborted.
     *
     * @param addresses the present addresses of the name
     */
    void moved(String name, List<InetAddress> addresses) {
        long now = loop.now();
        for (ScheduledCheck scheduled : List.copyOf(schedule.checks())) {
            if (scheduled.hasLostItsAddress(name, addresses)) {
                abort(scheduled);
                schedule.schedule(scheduled, now);
            }
        }
    }

    /** Drops all running checks without a result. They are due again after an interval. */
    void restart(long now) {
        running.clearWaiting();
        for (ScheduledCheck scheduled : List.copyOf(schedule.checks())) {
            schedule.dropExtras(scheduled);
            if (!scheduled.scheduled()) {
                drop(scheduled, now);
            }
        }
    }

    /** Aborts all checks, and schedules none again. */
    void close() {
        schedule.checks().forEach(schedule::dropExtras);
        schedule.checks().forEach(this::abort);
    }

    /** Continues a check whose name was resolved to these addresses. */
    void resolved(ScheduledCheck scheduled, List<InetAddress> addresses, long now) {
        if (addresses.size() > 1) {
            start(CombinedCheck.ofAddresses(scheduled, addresses), now);
        } else {
            scheduled.resolved(addresses.getFirst());
            arrived(scheduled, now);
        }
    }

    private void start(CombinedCheck combined, long now) {
        ScheduledCheck whole = combined.scheduled;
        whole.underWay = combined;
        whole.startedAt = Instant.now();
        for (ScheduledCheck scheduled : combined.open()) {
            if (whole.underWay != combined) {
                // A part failed at once, which decided the combined check.
                return;
            }
            scheduled.dueNanos = whole.dueNanos;
            scheduled.startedNanos = whole.startedNanos;
            scheduled.dnsNanos = whole.dnsNanos;
            if (scheduled.address().isPresent()) {
                arrived(scheduled, now);
            } else {
                lookup.find(scheduled, now);
            }
        }
    }

    /** Queues a check whose address is known. */
    void arrived(ScheduledCheck scheduled, long now) {
        if (!scheduled.prepared.parts.isEmpty()) {
            start(CombinedCheck.ofParts(scheduled), now);
        } else {
            running.add(scheduled, now);
        }
    }

    /** Fails a check whose name has no address. {@code word} is the reason that the {@link Resolver} gave. */
    void unresolved(ScheduledCheck scheduled, String word, long now) {
        scheduled.underWay = null;
        if (word.equals(Resolver.NOT_ASKED)) {
            putOff(scheduled, "cannot look up " + scheduled.prepared.address.host());
            return;
        }
        fail(scheduled, now - scheduled.startedNanos, FailureReasonMapper.dns(word), Optional.empty());
    }

    /** Reports a check that failed before it had a connection. */
    void fail(ScheduledCheck scheduled, long nanos, FailureReason reason, Optional<InetSocketAddress> address) {
        scheduled.startedAt = Instant.now();
        Timings timings = new Timings(nanos, 0, 0, 0, nanos);
        report(scheduled, new ProbeResult(scheduled.startedAt, timings, Optional.of(reason), address, 0));
    }

    /** Repeats the check after an interval, because Outrider met a limit of its own. The backend gets no result. */
    void putOff(ScheduledCheck scheduled, String why) {
        long now = loop.now();
        scheduled.underWay = null;
        limits.met(why, now);
        drop(scheduled, now);
    }

    void report(ScheduledCheck scheduled, ProbeResult result) {
        scheduled.underWay = null;
        edges.remove(scheduled);
        if (!result.passed()) {
            lookup.resolver().refreshSoon(scheduled.prepared.address.host());
        }
        CombinedCheck combined = scheduled.partOf;
        if (combined != null) {
            ProbeResult whole = combined.ended(scheduled, result);
            if (whole != null) {
                combined.open().forEach(this::abort);
                report(combined.scheduled, whole);
            }
            return;
        }
        long delay = dispatcher.finished(scheduled, result);
        if (scheduled.regular) {
            long due = scheduled.startedNanos + delay;
            schedule.schedule(scheduled, result.passed() ? CheckSchedule.withOthers(due, delay) : due);
            dispatcher
                    .extraCheck(scheduled, result)
                    .ifPresent(
                            after -> schedule.schedule(scheduled.extra(), Math.max(due, loop.now()) + after.toNanos()));
        } else {
            schedule.forget(scheduled);
        }
    }

    void abort(ScheduledCheck scheduled) {
        edges.remove(scheduled);
        CheckStepWithDeadline underWay = scheduled.underWay;
        if (underWay == null) {
            running.removeWaiting(scheduled);
            return;
        }
        scheduled.underWay = null;
        deadlines.remove(underWay);
        if (underWay instanceof CheckConnection) {
            running.releaseSocket(scheduled);
        }
        if (underWay instanceof CombinedCheck combined) {
            combined.open().forEach(this::abort);
        }
        underWay.abandon();
    }
}
