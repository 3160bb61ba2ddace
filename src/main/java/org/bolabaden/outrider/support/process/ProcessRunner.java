package org.bolabaden.outrider.support.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The one way in which this program runs another: without a shell, for a bounded time, keeping a bounded output.
 * Closing ends the running commands with all their child processes, so that none outlives this program. A process that
 * made itself a daemon, such as a restarted proxy, is no longer their child and goes on. Safe for use by several
 * threads.
 */
public final class ProcessRunner implements AutoCloseable {
    private static final Duration OUTPUT_WAIT = Duration.ofSeconds(1);
    // The time that a script's trap gets to tidy up at shutdown, which has to be quick.
    private static final Duration SHUTDOWN_GRACE = Duration.ofMillis(500);
    // The longest that a shutdown waits for a command to start, for example from a mount that hangs.
    private static final Duration START_WAIT = Duration.ofSeconds(2);

    private final Options options;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();
    // A thread holds the read lock from before it starts a process until that process is listed as running.
    private final ReadWriteLock starting = new ReentrantReadWriteLock();
    private volatile boolean stopped;

    /**
     * The settings with which commands are run.
     *
     * @param inheriting whether commands inherit our environment
     * @param grace how long a command that has reached its limit gets to heed SIGTERM; with zero it is killed at once
     * @param maxOutput how many bytes of its output are kept
     */
    public record Options(boolean inheriting, Duration grace, int maxOutput) {
        /** The settings for an operator's own commands, which expect to inherit the environment. */
        public static final Options PLAIN = new Options(true, Duration.ZERO, 16 << 10);
    }

    /** Creates a runner with the settings of {@link Options#PLAIN}. */
    public ProcessRunner() {
        this(Options.PLAIN);
    }

    public ProcessRunner(Options options) {
        this.options = options;
    }

    /** How a command ended. */
    public sealed interface Result {
        /**
         * The command ended by itself.
         *
         * @param exit its exit code; 128 plus the signal's number if a signal ended it
         * @param output its standard output and error, cut to the configured size
         */
        record Ended(int exit, String output) implements Result {
            /** Returns the last line of the command's output, for messages. */
            public String lastLine() {
                return output.lines().reduce((before, last) -> last).orElse("the command printed nothing");
            }
        }

        /**
         * The command was killed with its child processes, because its time was over or its thread was interrupted.
         *
         * @param limit its time limit
         * @param output its output until then
         */
        record TimedOut(Duration limit, String output) implements Result {}

        /**
         * The command could not be started.
         *
         * @param reason why, in one line
         */
        record NotStarted(String reason) implements Result {}

        /** This program is stopping: the command was ended before its time, or not begun. What it did is not known. */
        record Stopped() implements Result {}
    }

    /** Returns true once {@link #close} has been called. */
    public boolean stopped() {
        return stopped;
    }

    /**
     * Runs a command until it ends, its limit is reached, or the thread is interrupted; the interrupt flag is kept.
     * Blocks.
     *
     * @param command the program and its arguments
     * @param environment variables that are added to our own, if those are inherited
     */
    public Result run(List<String> command, Map<String, String> environment, Duration limit) {
        Process process;
        starting.readLock().lock();
        try {
            if (stopped) {
                return new Result.Stopped();
            }
            process = start(command, environment);
            running.add(process);
        } catch (IOException cannot) {
            return new Result.NotStarted(String.valueOf(cannot.getMessage()));
        } finally {
            starting.readLock().unlock();
        }
        try {
            if (stopped) {
                kill(process);
            }
            return await(process, limit);
        } finally {
            running.remove(process);
        }
    }

    private Process start(List<String> command, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        if (!options.inheriting) {
            builder.environment().clear();
        }
        builder.environment().putAll(environment);
        FileDescriptorHeadroomCheck.require();
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    private Result await(Process process, Duration limit) {
        Output output = new Output(process.getInputStream(), options.maxOutput);
        try {
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                end(List.of(process), options.grace);
                return new Result.TimedOut(limit, output.text());
            }
            // After a stop the exit code means nothing: a script whose child was killed may go on and end with 0.
            return stopped ? new Result.Stopped() : new Result.Ended(process.exitValue(), output.text());
        } catch (InterruptedException interrupted) {
            end(List.of(process), options.grace);
            String text = output.text();
            Thread.currentThread().interrupt();
            return stopped ? new Result.Stopped() : new Result.TimedOut(limit, text);
        }
    }

    /** Ends the running commands by SIGTERM, and after half a second by SIGKILL. No further command is started. */
    @Override
    public void close() {
        stopped = true;
        awaitStarts();
        end(running, SHUTDOWN_GRACE);
    }

    /** Waits until the processes that are just being started are listed, since they would outlive this program. */
    private void awaitStarts() {
        try {
            if (starting.writeLock().tryLock(START_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                starting.writeLock().unlock();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the processes and all their descendants: by SIGTERM, and after the grace period by SIGKILL. */
    private static void end(Collection<Process> ending, Duration grace) {
        List<ProcessHandle> all = new ArrayList<>();
        for (Process process : ending) {
            // Signal a script before its children. Otherwise it may see them end, and exit before its trap has run.
            all.add(process.toHandle());
            process.descendants().forEach(all::add);
        }
        if (grace.isPositive()) {
            all.forEach(ProcessHandle::destroy);
            await(all, grace);
        }
        ending.forEach(ProcessRunner::kill);
        all.forEach(ProcessHandle::destroyForcibly);
    }

    private static void await(List<ProcessHandle> ending, Duration grace) {
        try {
            CompletableFuture.allOf(ending.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                    .get(grace.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException stubborn) {
            // The processes that are still there get SIGKILL next.
        }
    }

    private static void kill(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        // The shell is killed first. If it saw its child die it would say so, and the reason would differ from run to
        // run.
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /** Collects a command's output. It keeps reading beyond the limit, so that a talkative command does not block. */
    private static final class Output {
        private final int maxBytes;
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private final Thread reader;

        Output(InputStream in, int maxBytes) {
            this.maxBytes = maxBytes;
            reader = Thread.ofVirtual().start(() -> read(in));
        }

        private void read(InputStream in) {
            byte[] chunk = new byte[4096];
            try (in) {
                for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                    synchronized (kept) {
                        kept.write(chunk, 0, Math.min(read, maxBytes - kept.size()));
                    }
                }
            } catch (IOException killed) {
                // The pipe ends with the process; the output until then is kept.
            }
        }

        String text() {
            try {
                // A child that outlives the command may hold the pipe open; it is not waited for.
                reader.join(OUTPUT_WAIT);
            } catch (InterruptedException interrupted) {
                // The command's result is known, and the output read so far is enough.
                Thread.currentThread().interrupt();
            }
            synchronized (kept) {
                return kept.toString(StandardCharsets.UTF_8).strip();
            }
        }
    }
}
