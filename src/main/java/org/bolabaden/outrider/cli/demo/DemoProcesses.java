package org.bolabaden.outrider.cli.demo;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts the demo's processes, starts again those that die after a pause, and stops all of them in the end. */
final class DemoProcesses implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    // Ctrl-C reaches all processes of the terminal, and some have ended before the demo hears of it.
    private static final Duration SIGNAL_DELAY = Duration.ofSeconds(1);

    private final Consumer<String> say;
    // Access the following fields only while synchronized on this object.
    private final Map<String, Process> processes = new HashMap<>();
    private final Map<String, Job> jobs = new HashMap<>();
    private final Map<String, Process> earlier = new HashMap<>();
    private boolean stopping;

    /**
     * A process to keep alive.
     *
     * @param name what the demo calls it
     * @param command what to run
     * @param log where its output goes
     * @param restartAfter how long after its death it is started again
     */
    record Job(String name, List<String> command, Path log, Duration restartAfter) {}

    DemoProcesses(Consumer<String> say) {
        this.say = say;
    }

    /** Prints a message for the user of the demo. */
    void say(String text) {
        say.accept(text);
    }

    /** Starts the job's process and keeps it alive. Does nothing once the demo is stopping. */
    synchronized void start(Job job) throws IOException {
        if (stopping) {
            return;
        }
        Process process = new ProcessBuilder(job.command())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(job.log().toFile()))
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .start();
        jobs.put(job.name(), job);
        remember(job.name(), processes.put(job.name(), process));
        Thread.ofVirtual().name("demo-" + job.name()).start(() -> supervise(job, process));
    }

    /** Ends the job of that name for good. */
    synchronized void stop(String name) {
        jobs.remove(name);
        kill(name);
        earlier.remove(name);
    }

    /** Kills the job's process and waits for its end. It stays dead until {@link #startKilled}. */
    synchronized void kill(String name) {
        Process process = processes.remove(name);
        if (process != null) {
            remember(name, process.destroyForcibly().onExit().join());
        }
    }

    private synchronized void remember(String name, @Nullable Process ended) {
        if (ended != null) {
            earlier.put(name, ended);
        }
    }

    /** Returns the code with which the job's process has last ended; empty if it never has. */
    synchronized OptionalInt lastExitCode(String name) {
        return Stream.of(processes, earlier)
                .flatMap(known -> Stream.ofNullable(known.get(name)))
                .filter(process -> !process.isAlive())
                .mapToInt(Process::exitValue)
                .findFirst();
    }

    synchronized void startKilled() throws IOException {
        for (Job job : List.copyOf(jobs.values())) {
            if (!processes.containsKey(job.name())) {
                start(job);
            }
        }
    }

    private void supervise(Job job, Process process) {
        try {
            process.waitFor();
            Thread.sleep(SIGNAL_DELAY);
            if (shouldRun(job, process)) {
                say("%s (pid %d) died; it is started again in %d s"
                        .formatted(job.name(), process.pid(), job.restartAfter().toSeconds()));
                Thread.sleep(job.restartAfter());
                restart(job, process);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (IOException failed) {
            say("%s cannot be started again: %s".formatted(job.name(), failed.getMessage()));
        }
    }

    private synchronized void restart(Job job, Process dead) throws IOException {
        if (shouldRun(job, dead)) {
            start(job);
            say("%s is back (pid %d)".formatted(job.name(), pid(job.name())));
        }
    }

    private synchronized boolean shouldRun(Job job, Process process) {
        return !stopping && process.equals(processes.get(job.name()));
    }

    /** The process id of the job of that name; 0: there is none. */
    synchronized long pid(String name) {
        Process process = processes.get(name);
        return process == null ? 0 : process.pid();
    }

    synchronized boolean hasStarted() {
        return !processes.isEmpty();
    }

    synchronized boolean isStopping() {
        return stopping;
    }

    @Override
    public synchronized void close() {
        stopping = true;
        // The Outriders go first, or they would log the end of everything else as failures.
        end(processes.entrySet().stream()
                .filter(job -> job.getKey().startsWith("outrider@"))
                .map(Map.Entry::getValue)
                .toList());
        end(List.copyOf(processes.values()));
    }

    private static void end(List<Process> running) {
        running.forEach(Process::destroy);
        for (Process process : running) {
            try {
                if (!process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly();
                }
            } catch (InterruptedException stopped) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
