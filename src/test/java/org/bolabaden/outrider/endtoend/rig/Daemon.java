package org.bolabaden.outrider.endtoend.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.InternalErrors;

/**
 * One program of a node: started in the node's directory, and stopped by its process id. All its runs write to one log.
 */
public abstract class Daemon {
    /** How long a test waits for a fleet. Three JVMs that start at once on a busy machine can take over a minute. */
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final FleetNode node;
    private final String name;
    private final Path log;
    private volatile Process process;
    private volatile Instant startedAt = Instant.EPOCH;
    private List<String> wrapper = List.of();

    Daemon(FleetNode node, String name) {
        this.node = node;
        this.name = name;
        this.log = node.directory().resolve(name + ".log");
    }

    /** Writes the program's files, and returns its command. */
    abstract List<String> prepare();

    /** Returns true if the program's internal errors fail the test. */
    boolean isUnderTest() {
        return false;
    }

    public final FleetNode node() {
        return node;
    }

    /**
     * Sets a wrapper for the next start, which gets the program's command as its last arguments and must {@code exec}
     * it.
     */
    public final void through(String... command) {
        wrapper = List.of(command);
    }

    /**
     * From the next start on, the program has mounts of its own, as in a container; {@code mount} gets those arguments.
     */
    public final void mounting(String arguments) {
        through("unshare", "--mount", "sh", "-c", "mount " + arguments + " && exec \"$@\"", "sh");
    }

    /** Starts the program, and does not wait for it. */
    public final void start() {
        if (isRunning()) {
            throw new IllegalStateException("runs already: " + log);
        }
        startedAt = Instant.now();
        InternalErrors.unwatch(log);
        long logged = log.toFile().length();
        try {
            process = node.process(
                            Stream.concat(wrapper.stream(), prepare().stream()).toList())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            if (isUnderTest()) {
                InternalErrors.watch(log, logged);
            }
            if (node.isInstalled() && node.installed().memoryLimit(name) > 0) {
                MemoryLimit.watch(process, node.installed().memoryLimit(name), log);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Sends SIGTERM and waits for the end; after 20 s it kills. */
    public final void stop() {
        if (isRunning()) {
            process.destroy();
            process.onExit().completeOnTimeout(process, 20, TimeUnit.SECONDS).join();
            kill();
        }
    }

    /** Sends SIGKILL to the program and its children. */
    public final void kill() {
        if (isRunning()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
            await().pollDelay(Duration.ZERO).until(() -> children.stream().allMatch(Daemon::hasClosedItsFiles));
        }
    }

    /** An orphan may stay a zombie, which Java calls alive. */
    private static boolean hasClosedItsFiles(ProcessHandle child) {
        try {
            String status = Files.readString(Path.of("/proc/" + child.pid(), "status"));
            return status.contains("State:\tZ") && status.contains("Threads:\t1\n");
        } catch (IOException gone) {
            return true;
        }
    }

    public final void restart() {
        stop();
        start();
    }

    /** Starts a second process, which this object stands for from now on, and returns the first. */
    final Process startBeside() {
        Process old = process;
        process = null;
        start();
        return old;
    }

    public final boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** When it was started last. */
    public final Instant startedAt() {
        return startedAt;
    }

    public final long pid() {
        return process.pid();
    }

    /** Both outputs of all runs so far. */
    public final String log() {
        try {
            return Files.exists(log)
                    ? new String(Files.readAllBytes(log), java.nio.charset.StandardCharsets.UTF_8)
                    : "";
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
