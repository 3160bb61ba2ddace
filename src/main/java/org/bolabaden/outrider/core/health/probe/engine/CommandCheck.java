package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResult.Timings;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.bolabaden.outrider.support.process.ProcessRunner.Result;

/** One run of a check's command, on its own thread, from its start until all its processes have ended. */
final class CommandCheck extends CheckStepWithDeadline {
    /**
     * The most commands that run at once; the others wait. A process costs a thousand times as much as a connection.
     */
    static final int MAX_RUNNING = 16;

    private static final Result FAULT = new Result.NotStarted("a bug in Outrider");

    private final long openedNanos;
    private final Thread thread;

    /**
     * Prepares the command's thread without starting it.
     *
     * @param loop runs work on the probe loop
     * @param ended is called on the loop once the command and all its child processes have ended
     */
    CommandCheck(
            ScheduledCheck scheduled,
            long now,
            ProcessRunner runner,
            Executor loop,
            BiConsumer<CommandCheck, Result> ended) {
        super(scheduled);
        ExternalCommand command = scheduled.prepared.command();
        InetSocketAddress address = scheduled.address().orElseThrow();
        this.openedNanos = now;
        this.thread = Thread.ofPlatform().daemon().name("probe-command").unstarted(() -> {
            Result result = FAULT;
            try {
                result = command.run(runner, address);
            } finally {
                Result end = result;
                loop.execute(() -> ended.accept(this, end));
            }
        });
    }

    void start() {
        thread.start();
    }

    /** Returns the check's result for a command that has ended at {@code now}. */
    ProbeResult result(Result end, long now) {
        long total = scheduled.dnsNanos + now - openedNanos;
        return new ProbeResult(
                scheduled.startedAt,
                new Timings(scheduled.dnsNanos, 0, 0, 0, total),
                ExternalCommand.judge(end),
                scheduled.reported(scheduled.address()),
                0,
                ProbeResultDetails.output(
                        ExternalCommand.firstLine(scheduled.prepared.command().words(), end)));
    }

    /** Stops the command. Its result comes only when it has ended, so two commands for one backend never overlap. */
    @Override
    void onTimeout(long now) {
        thread.interrupt();
    }

    @Override
    void abandon() {
        thread.interrupt();
    }
}
