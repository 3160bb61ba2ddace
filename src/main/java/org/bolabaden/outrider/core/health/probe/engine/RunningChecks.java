package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.protocols.Prober;
import org.bolabaden.outrider.core.health.probe.socket.CheckSocket;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.jspecify.annotations.Nullable;

/**
 * Gives each check whose address is known a socket or a process, keeps its deadline, and hands its result back to the
 * scheduler. Confined to the loop's thread.
 */
final class RunningChecks {
    private final ConcurrencyLimit sockets;
    private final ConcurrencyLimit processes = new ConcurrencyLimit(CommandCheck.MAX_RUNNING);
    /** The message for waiting checks, if the limit of open files is lower than {@code max_concurrent}. */
    private final Optional<String> fewDescriptors;

    private final ProbeLoop loop;
    private final DueTimePriorityQueue<CheckStepWithDeadline> deadlines;
    private final ProcessRunner runner;
    private final ResultDispatcher dispatcher;
    private final ResourceLimitReporter limits;
    private final CheckScheduler checks;

    RunningChecks(
            int maxConcurrent,
            ProbeLoop loop,
            DueTimePriorityQueue<CheckStepWithDeadline> deadlines,
            ProcessRunner runner,
            ResultDispatcher dispatcher,
            ResourceLimitReporter limits,
            CheckScheduler checks) {
        int maxDescriptors = FileDescriptorBudget.ofThisProcess();
        this.sockets = new ConcurrencyLimit(Math.min(maxConcurrent, maxDescriptors));
        this.fewDescriptors = maxDescriptors < maxConcurrent
                ? Optional.of("health checks are delayed: the open-files limit (ulimit -n)" + " allows "
                        + maxDescriptors + " checks at once, and more are due")
                : Optional.empty();
        this.loop = loop;
        this.deadlines = deadlines;
        this.runner = runner;
        this.dispatcher = dispatcher;
        this.limits = limits;
        this.checks = checks;
    }

    int open() {
        return sockets.taken() + processes.taken();
    }

    /** Returns the nanoseconds until a waiting check may start; at most {@code max}. */
    long idle(long now, long max) {
        return processes.idle(now, sockets.idle(now, max));
    }

    /** Lets a check wait for its socket or process. */
    void add(ScheduledCheck scheduled, long now) {
        if (scheduled.prepared.runsCommand()) {
            processes.add(scheduled);
        } else {
            sockets.add(scheduled);
            if (fewDescriptors.isPresent() && sockets.isCrowded()) {
                limits.met(fewDescriptors.get(), now);
            }
        }
    }

    void removeWaiting(ScheduledCheck scheduled) {
        sockets.remove(scheduled);
        processes.remove(scheduled);
    }

    void clearWaiting() {
        sockets.clear();
        processes.clear();
    }

    /** Frees the place of an aborted connection. A process keeps its place until it has ended. */
    void releaseSocket(ScheduledCheck scheduled) {
        sockets.release(scheduled);
    }

    /** Starts the waiting checks for which there is room, and opens at most {@code max} sockets. */
    void start(int max, long now) {
        for (int opened = 0; opened < max; opened++) {
            ScheduledCheck scheduled = sockets.next(now);
            if (scheduled == null) {
                break;
            }
            connect(scheduled);
        }
        for (ScheduledCheck next = processes.next(now); next != null; next = processes.next(now)) {
            CommandCheck execution = new CommandCheck(next, now, runner, loop::post, this::ended);
            begun(execution, now);
            execution.start();
        }
    }

    /** Reports the end of an exchange. {@code failure} is null if the check passed. */
    void ended(CheckConnection connection, @Nullable FailureReason failure) {
        deadlines.remove(connection);
        ScheduledCheck scheduled = connection.scheduled;
        sockets.release(scheduled);
        scheduled.whole().ended(failure != null && failure.isTimeout());
        if (failure != null && limits.mayHaveCaused(connection, failure)) {
            checks.putOff(scheduled, "cannot read a file: " + failure);
            return;
        }
        checks.report(scheduled, connection.result(failure));
    }

    private void ended(CommandCheck execution, ProcessRunner.Result result) {
        ScheduledCheck scheduled = execution.scheduled;
        processes.release(scheduled);
        // A command that Outrider's own stop has ended says nothing about its backend.
        if (scheduled.underWay != execution || result instanceof ProcessRunner.Result.Stopped) {
            return;
        }
        deadlines.remove(execution);
        scheduled.underWay = null;
        long now = loop.now();
        if (ExternalCommand.overburdened(result)) {
            processes.refused(scheduled, now);
            limits.met("health checks are delayed, because Outrider cannot start a process", now);
            return;
        }
        checks.report(scheduled, execution.result(result, now));
    }

    /** Suspends the deadline while Outrider itself computes. Returns the nanoseconds that were left. */
    long suspend(CheckConnection connection) {
        deadlines.remove(connection);
        return connection.at() - loop.now();
    }

    void resume(CheckConnection connection, long left) {
        if (connection.scheduled.underWay == connection) {
            deadlines.schedule(connection, loop.now() + left);
            connection.ready();
        }
    }

    /** Moves the deadline to {@code at}, unless it is earlier already. */
    void hasten(CheckConnection connection, long at) {
        if (at - connection.at() < 0) {
            deadlines.schedule(connection, at);
        }
    }

    /** Moves the deadline to {@code at}, unless it is later already. */
    void prolong(CheckConnection connection, long at) {
        if (at - connection.at() > 0) {
            deadlines.schedule(connection, at);
        }
    }

    /** Continues the check on a new connection. If no socket can be opened, the whole check starts again later. */
    void reconnect(CheckConnection connection, Prober.Source next) {
        CheckSocket socket;
        try {
            socket = loop.sockets().socket(connection.address.orElseThrow(), false);
        } catch (IOException e) {
            checks.abort(connection.scheduled);
            refused(connection.scheduled, e);
            return;
        }
        connection.restart(socket, next);
    }

    private void connect(ScheduledCheck scheduled) {
        CheckSocket socket;
        try {
            socket = loop.sockets().socket(scheduled.address().orElseThrow(), scheduled.prepared.overDatagrams());
        } catch (IOException e) {
            sockets.release(scheduled);
            refused(scheduled, e);
            return;
        } catch (UnsupportedOperationException e) {
            sockets.release(scheduled);
            // An IPv6 address on a machine without IPv6.
            checks.fail(scheduled, 0, new FailureReason(Kind.UNREACHABLE), scheduled.reported(scheduled.address()));
            return;
        }
        CheckConnection connection = new CheckConnection(scheduled, scheduled.address(), socket, loop);
        begun(connection, connection.openedNanos);
        connection.start();
    }

    /** Opening a socket fails only at a limit of this process or machine: EMFILE, ENFILE, ENOBUFS. */
    private void refused(ScheduledCheck scheduled, IOException e) {
        long now = loop.now();
        sockets.refused(scheduled, now);
        limits.outOfDescriptors(
                "health checks are delayed, because Outrider cannot open a" + " socket: " + e.getMessage(), now);
    }

    private void begun(CheckStepWithDeadline underWay, long opened) {
        ScheduledCheck scheduled = underWay.scheduled;
        scheduled.underWay = underWay;
        scheduled.startedAt = Instant.now();
        long late = opened - scheduled.dueNanos - scheduled.dnsNanos;
        // Waiting for a free connection is no part of the check, so the next interval counts from now.
        scheduled.startedNanos = opened - scheduled.dnsNanos;
        scheduled.whole().startedNanos = scheduled.startedNanos;
        deadlines.schedule(underWay, scheduled.startedNanos + scheduled.prepared.timeoutNanos);
        dispatcher.started(scheduled, Math.max(0, late));
    }
}
