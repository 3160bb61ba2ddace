package org.bolabaden.outrider.health.probe.engine;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.health.probe.protocols.Prober;
import org.bolabaden.outrider.health.probe.socket.CheckSocket;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.jspecify.annotations.Nullable;

/**
 * Gives each check whose address is known a socket or a process, keeps its deadline, and hands its result back to the scheduler.
 * Confined to the loop's thread.
 */
final class RunningChecks {
    private final ConcurrencyLimit sockets;
    private final ConcurrencyLimit processes = new ConcurrencyLimit(CommandCheck.MAX);
    /** The message for waiting checks, if the limit of open files is lower than {@code max_concurrent}. */
    private final Optional<String> fewDescriptors;

    private final ProbeLoop loop;
    private final DueTimePriorityQueue<CheckStepWithDeadline> deadlines;
    private final ProcessRunner commands;
    private final ResultDispatcher reports;
    private final ResourceLimitReporter limits;
    private final CheckScheduler checks;

    RunningChecks(
            int maxConcurrent,
            ProbeLoop loop,
            DueTimePriorityQueue<CheckStepWithDeadline> deadlines,
            ProcessRunner commands,
            ResultDispatcher reports,
            ResourceLimitReporter limits,
            CheckScheduler checks) {
        int budget = FileDescriptorBudget.ofThisProcess();
        this.sockets = new ConcurrencyLimit(Math.min(maxConcurrent, budget));
        this.fewDescriptors = budget < maxConcurrent
                ? Optional.of("health checks are delayed: the open-files limit (ulimit -n)" + " allows " + budget
                        + " checks at once, and more are due")
                : Optional.empty();
        this.loop = loop;
        this.deadlines = deadlines;
        this.commands = commands;
        this.reports = reports;
        this.limits = limits;
        this.checks = checks;
    }

    int open() {
        return sockets.taken() + processes.taken();
    }

    /** Returns the nanoseconds until a waiting check may start; at most {@code longest}. */
    long idle(long now, long longest) {
        return processes.idle(now, sockets.idle(now, longest));
    }

    /** Lets a check wait for its socket or process. */
    void add(ScheduledCheck target, long now) {
        if (target.plan.runsCommand()) {
            processes.add(target);
        } else {
            sockets.add(target);
            if (fewDescriptors.isPresent() && sockets.isCrowded()) {
                limits.met(fewDescriptors.get(), now);
            }
        }
    }

    void removeWaiting(ScheduledCheck target) {
        sockets.remove(target);
        processes.remove(target);
    }

    void clearWaiting() {
        sockets.clear();
        processes.clear();
    }

    /** Frees the place of an aborted connection. A process keeps its place until it has ended. */
    void releaseSocket(ScheduledCheck target) {
        sockets.release(target);
    }

    /** Starts the waiting checks for which there is room, and opens at most {@code most} sockets. */
    void start(int most, long now) {
        for (int opened = 0; opened < most; opened++) {
            ScheduledCheck target = sockets.next(now);
            if (target == null) {
                break;
            }
            connect(target);
        }
        for (ScheduledCheck next = processes.next(now); next != null; next = processes.next(now)) {
            CommandCheck execution = new CommandCheck(next, now, commands, loop::post, this::ended);
            begun(execution, now);
            execution.start();
        }
    }

    /** Reports the end of an exchange. {@code failure} is null if the check passed. */
    void ended(CheckConnection exchange, @Nullable FailureReason failure) {
        deadlines.remove(exchange);
        ScheduledCheck target = exchange.target;
        sockets.release(target);
        target.whole().ended(failure != null && failure.isTimeout());
        if (failure != null && limits.mayHaveCaused(exchange, failure)) {
            checks.putOff(target, "cannot read a file: " + failure);
            return;
        }
        checks.report(target, exchange.result(failure));
    }

    private void ended(CommandCheck execution, ProcessRunner.Result result) {
        ScheduledCheck target = execution.target;
        processes.release(target);
        // A command that Outrider's own stop has ended says nothing about its backend.
        if (target.underWay != execution || result instanceof ProcessRunner.Result.Stopped) {
            return;
        }
        deadlines.remove(execution);
        target.underWay = null;
        long now = loop.now();
        if (ExternalCommand.overburdened(result)) {
            processes.refused(target, now);
            limits.met("health checks are delayed, because Outrider cannot start a process", now);
            return;
        }
        checks.report(target, execution.result(result, now));
    }

    /** Suspends the deadline while Outrider itself computes. Returns the nanoseconds that were left. */
    long suspend(CheckConnection exchange) {
        deadlines.remove(exchange);
        return exchange.at() - loop.now();
    }

    void resume(CheckConnection exchange, long left) {
        if (exchange.target.underWay == exchange) {
            deadlines.schedule(exchange, loop.now() + left);
            exchange.ready();
        }
    }

    /** Moves the deadline to {@code at}, unless it is earlier already. */
    void hasten(CheckConnection exchange, long at) {
        if (at - exchange.at() < 0) {
            deadlines.schedule(exchange, at);
        }
    }

    /** Moves the deadline to {@code at}, unless it is later already. */
    void prolong(CheckConnection exchange, long at) {
        if (at - exchange.at() > 0) {
            deadlines.schedule(exchange, at);
        }
    }

    /** Continues the check on a new connection. If no socket can be opened, the whole check starts again later. */
    void reconnect(CheckConnection exchange, Prober.Source next) {
        CheckSocket channel;
        try {
            channel = loop.sockets().socket(exchange.address.orElseThrow(), false);
        } catch (IOException e) {
            checks.abort(exchange.target);
            refused(exchange.target, e);
            return;
        }
        exchange.restart(channel, next);
    }

    private void connect(ScheduledCheck target) {
        CheckSocket channel;
        try {
            channel = loop.sockets().socket(target.address().orElseThrow(), target.plan.overDatagrams());
        } catch (IOException e) {
            sockets.release(target);
            refused(target, e);
            return;
        } catch (UnsupportedOperationException e) {
            sockets.release(target);
            // An IPv6 address on a machine without IPv6.
            checks.fail(target, 0, new FailureReason(Kind.UNREACHABLE), target.reported(target.address()));
            return;
        }
        CheckConnection exchange = new CheckConnection(target, target.address(), channel, loop);
        begun(exchange, exchange.openedNanos);
        exchange.start();
    }

    /** Opening a socket fails only at a limit of this process or machine: EMFILE, ENFILE, ENOBUFS. */
    private void refused(ScheduledCheck target, IOException e) {
        long now = loop.now();
        sockets.refused(target, now);
        limits.outOfDescriptors(
                "health checks are delayed, because Outrider cannot open a" + " socket: " + e.getMessage(), now);
    }

    private void begun(CheckStepWithDeadline underWay, long opened) {
        ScheduledCheck target = underWay.target;
        target.underWay = underWay;
        target.startedAt = Instant.now();
        long late = opened - target.dueNanos - target.dnsNanos;
        // Waiting for a free connection is no part of the check, so the next interval counts from now.
        target.startedNanos = opened - target.dnsNanos;
        target.whole().startedNanos = target.startedNanos;
        deadlines.schedule(underWay, target.startedNanos + target.plan.timeoutNanos);
        reports.started(target, Math.max(0, late));
    }
}
