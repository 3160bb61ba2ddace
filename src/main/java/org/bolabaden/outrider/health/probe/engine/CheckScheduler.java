package org.bolabaden.outrider.health.probe.engine;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.bolabaden.outrider.health.probe.CheckThrottlePolicy;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.probe.FailureReasonMapper;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.probe.ProbeResult.Timings;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Takes each check through its steps: it becomes due, it waits for its edge's budget, its name is resolved, it waits for a free connection, it runs, its result
 * is reported, and it is scheduled again. Only the probe loop's thread may use this class.
 */
final class CheckScheduler {
    /** The most checks that start in one turn of the loop, so that running checks get their bytes read in between. */
    private static final int BURST = 64;

    /** A check that waits for its edge stays on the schedule, and is due again after this time. Its result may be known by then. */
    private static final long RECONSIDERED_AFTER = Duration.ofSeconds(1).toNanos();

    private final ThrottledCheckQueues edges = new ThrottledCheckQueues();
    private final CheckSchedule roster;
    private final DueTimePriorityQueue<CheckStepWithDeadline> deadlines = new DueTimePriorityQueue<>();
    private final RunningChecks running;
    private final ProbeLoop loop;
    private final AddressLookup names;
    private final ResultDispatcher reports;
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
            ProcessRunner commands,
            ResultDispatcher reports,
            ResourceLimitReporter limits) {
        this.loop = loop;
        this.names = new AddressLookup(resolver, proxied, deadlines, loop::now, this);
        this.reports = reports;
        this.limits = limits;
        this.running = new RunningChecks(maxConcurrent, loop, deadlines, commands, reports, limits, this);
        this.roster = new CheckSchedule(this::abort, RandomGenerator.getDefault());
    }

    CheckSchedule roster() {
        return roster;
    }

    RunningChecks running() {
        return running;
    }

    /** Returns how many nanoseconds the loop may sleep unless a socket gets ready; at most {@code longest}. */
    long idle(long now, long longest) {
        long idle = longest;
        ScheduledCheck due = roster.first();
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
            ScheduledCheck target = roster.poll(now);
            if (target == null) {
                break;
            }
            if (!skipped(target, now)) {
                due(target, now);
            }
        }
        edges.admit(now, target -> {
            roster.take(target, now);
            begin(target, now);
        });
        running.start(BURST, now);
        limits.look(now);
    }

    private void due(ScheduledCheck target, long now) {
        Optional<CheckThrottlePolicy> charge = reports.charge(target);
        if (charge.isPresent()) {
            edges.add(target, charge.get(), now);
            roster.schedule(target, now + RECONSIDERED_AFTER);
        } else {
            edges.remove(target);
            begin(target, now);
        }
    }

    private void begin(ScheduledCheck target, long now) {
        target.doubted = false;
        names.find(target, now);
    }

    /** Skips a due check that Outrider chose itself, and returns true, if the listener already knows its outcome. */
    private boolean skipped(ScheduledCheck target, long now) {
        if (!target.plan.isPatient() && target.plan.backend.followed().isEmpty()) {
            return false;
        }
        Optional<Duration> delay = reports.skip(target);
        if (delay.isEmpty()) {
            return false;
        }
        target.doubted = false;
        edges.remove(target);
        if (target.regular) {
            long nanos = delay.get().toNanos();
            roster.schedule(target, CheckSchedule.withOthers(now + nanos, nanos));
        } else {
            roster.forget(target);
        }
        return true;
    }

    /** Drops a check, and the combined check that it is part of, without a result. It is due again after an interval. */
    void drop(ScheduledCheck someTarget, long now) {
        ScheduledCheck target = someTarget.whole();
        abort(target);
        roster.schedule(target, now + target.plan.intervalNanos);
    }

    /**
     * Checks a backend at once if its name no longer resolves to the address that was checked. Another container may have that
     * address now, pass the checks and get the visitors. A check that is running at the old address is aborted.
     *
     * @param addresses the present addresses of the name
     */
    void moved(String name, List<InetAddress> addresses) {
        long now = loop.now();
        for (ScheduledCheck target : List.copyOf(roster.targets())) {
            if (target.hasLostItsAddress(name, addresses)) {
                abort(target);
                roster.schedule(target, now);
            }
        }
    }

    /** Drops all running checks without a result. They are due again after an interval. */
    void restart(long now) {
        running.clearWaiting();
        for (ScheduledCheck target : List.copyOf(roster.targets())) {
            roster.dropEchoes(target);
            if (!target.scheduled()) {
                drop(target, now);
            }
        }
    }

    /** Aborts all checks, and schedules none again. */
    void close() {
        roster.targets().forEach(roster::dropEchoes);
        roster.targets().forEach(this::abort);
    }

    /** Continues a check whose name was resolved to these addresses. */
    void resolved(ScheduledCheck target, List<InetAddress> addresses, long now) {
        if (addresses.size() > 1) {
            start(CombinedCheck.ofAddresses(target, addresses), now);
        } else {
            target.resolved(addresses.getFirst());
            arrived(target, now);
        }
    }

    private void start(CombinedCheck round, long now) {
        ScheduledCheck whole = round.target;
        whole.underWay = round;
        whole.startedAt = Instant.now();
        for (ScheduledCheck member : round.open()) {
            if (whole.underWay != round) {
                // A member failed at once, which decided the combined check.
                return;
            }
            member.dueNanos = whole.dueNanos;
            member.startedNanos = whole.startedNanos;
            member.dnsNanos = whole.dnsNanos;
            if (member.address().isPresent()) {
                arrived(member, now);
            } else {
                names.find(member, now);
            }
        }
    }

    /** Queues a check whose address is known. */
    void arrived(ScheduledCheck target, long now) {
        if (!target.plan.parts.isEmpty()) {
            start(CombinedCheck.ofParts(target), now);
        } else {
            running.add(target, now);
        }
    }

    /** Fails a check whose name has no address. {@code word} is the reason that the {@link Resolver} gave. */
    void unresolved(ScheduledCheck target, String word, long now) {
        target.underWay = null;
        if (word.equals(Resolver.NOT_ASKED)) {
            putOff(target, "cannot look up " + target.plan.address.host());
            return;
        }
        fail(target, now - target.startedNanos, FailureReasonMapper.dns(word), Optional.empty());
    }

    /** Reports a check that failed before it had a connection. */
    void fail(ScheduledCheck target, long nanos, FailureReason why, Optional<InetSocketAddress> address) {
        target.startedAt = Instant.now();
        Timings timings = new Timings(nanos, 0, 0, 0, nanos);
        report(target, new ProbeResult(target.startedAt, timings, Optional.of(why), address, 0));
    }

    /** Repeats the check after an interval, because Outrider met a limit of its own. The backend gets no result. */
    void putOff(ScheduledCheck target, String why) {
        long now = loop.now();
        target.underWay = null;
        limits.met(why, now);
        drop(target, now);
    }

    void report(ScheduledCheck target, ProbeResult result) {
        target.underWay = null;
        edges.remove(target);
        if (!result.passed()) {
            names.resolver().refreshSoon(target.plan.address.host());
        }
        CombinedCheck round = target.partOf;
        if (round != null) {
            ProbeResult whole = round.ended(target, result);
            if (whole != null) {
                round.open().forEach(this::abort);
                report(round.target, whole);
            }
            return;
        }
        long delay = reports.finished(target, result);
        if (target.regular) {
            long due = target.startedNanos + delay;
            roster.schedule(target, result.passed() ? CheckSchedule.withOthers(due, delay) : due);
            reports.oneMore(target, result)
                    .ifPresent(after -> roster.schedule(target.echo(), Math.max(due, loop.now()) + after.toNanos()));
        } else {
            roster.forget(target);
        }
    }

    void abort(ScheduledCheck target) {
        edges.remove(target);
        CheckStepWithDeadline underWay = target.underWay;
        if (underWay == null) {
            running.removeWaiting(target);
            return;
        }
        target.underWay = null;
        deadlines.remove(underWay);
        if (underWay instanceof CheckConnection) {
            running.releaseSocket(target);
        }
        if (underWay instanceof CombinedCheck round) {
            round.open().forEach(this::abort);
        }
        underWay.abandon();
    }
}
