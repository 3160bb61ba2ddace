package org.bolabaden.outrider.support.systemd;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Reports the service's state to systemd: ready once it checks backends, alive at half the watchdog's interval while
 * its threads work, and stopping. It has its own thread. A failure to notify is reported once and affects nothing else.
 *
 * <p>The messages are sent by {@code systemd-notify}, because Java has no UNIX datagram sockets. The unit needs
 * {@code NotifyAccess=all} for that, and it costs a process of 5 ms every 15 s. The alternatives are worse: not every
 * native-image has the foreign function interface to call libc, and Netty's native transport unpacks a library at run
 * time.
 */
public final class SdNotifySender implements AutoCloseable {
    private static final String PROGRAM = "systemd-notify";
    // The limit is just above the five seconds after which systemd-notify itself gives up on a manager that does not
    // read.
    private static final Duration LIMIT = Duration.ofSeconds(6);
    // The last message gets a short limit, so that a stop does not wait for a manager that is not listening.
    private static final Duration LAST_LIMIT = Duration.ofSeconds(1);
    private static final Duration PACE = Duration.ofSeconds(5);
    private static final Duration MAX_START = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(20);

    private final Map<String, String> environment;
    private final Duration pace;
    private final boolean watched;
    private final Service service;
    private final Consumer<String> failed;
    private final ProcessRunner runner = new ProcessRunner();
    private final PeriodicWorker worker;
    private final Deadline latestStart = Deadline.after(MAX_START);
    private boolean ready;
    private String status = "";
    private boolean silent;

    /** The service whose state is reported to systemd. */
    public interface Service {
        /** Returns whether the service has begun to check backends. */
        boolean begun();

        /** Returns what is wrong with the service's own threads, or empty if they work. */
        Optional<String> fault();

        /** Returns the service's state in one line, for {@code systemctl status}. */
        String status();
    }

    private SdNotifySender(NotifySocketSettings socket, Service service, Consumer<String> failed) {
        this.environment = Map.of(NotifySocketSettings.SOCKET, socket.socket());
        this.watched = socket.watchdog().isPresent();
        this.pace = socket.watchdog().map(time -> time.dividedBy(2)).orElse(PACE);
        this.service = service;
        this.failed = failed;
        this.worker = new PeriodicWorker(
                "systemd", MAX_START, pace, Duration.ZERO, this::iterate, bug -> failed.accept(bug.toString()));
    }

    /**
     * Starts to notify systemd, if the environment asks for it.
     *
     * @param failed receives the reason, once, when a notification cannot be sent
     */
    public static Optional<SdNotifySender> start(
            Map<String, String> environment, Service service, Consumer<String> failed) {
        Optional<SdNotifySender> sender = NotifySocketSettings.in(
                        environment, ProcessHandle.current().pid())
                .map(socket -> new SdNotifySender(socket, service, failed));
        sender.ifPresent(started -> started.worker.start());
        return sender;
    }

    private Duration iterate() {
        if (ready) {
            sendStatus();
        } else if (service.begun() || latestStart.hasPassed()) {
            // READY is also sent after a minute without a start, so that systemd does not wait forever. The status line
            // shows the real state.
            send(LIMIT, "READY=1", "STATUS=" + service.status());
            ready = true;
        }
        return ready ? pace : POLL;
    }

    private void sendStatus() {
        Optional<String> fault = service.fault();
        String next = fault.map(what -> "stuck: " + what).orElseGet(service::status);
        boolean alive = watched && fault.isEmpty();
        boolean changed = !next.equals(status);
        if (alive && changed) {
            send(LIMIT, "WATCHDOG=1", "STATUS=" + next);
        } else if (alive) {
            send(LIMIT, "WATCHDOG=1");
        } else if (changed) {
            send(LIMIT, "STATUS=" + next);
        }
        status = next;
    }

    private void send(Duration limit, String... assignments) {
        @Nullable
        String fault = switch (runner.run(command(assignments), environment, limit)) {
            case ProcessRunner.Result.Ended ended when ended.exit() == 0 -> null;
            case ProcessRunner.Result.Ended ended -> PROGRAM + " ended with " + ended.exit() + ": " + ended.output();
            case ProcessRunner.Result.TimedOut late ->
                PROGRAM + " did not end within " + late.limit().toSeconds() + " s";
            case ProcessRunner.Result.NotStarted missing ->
                PROGRAM + " does not start: " + missing.reason()
                        + "; install systemd, or use Type=exec without WatchdogSec";
            case ProcessRunner.Result.Stopped stopped -> null;
        };
        if (fault != null && !silent) {
            failed.accept(fault);
        }
        silent = fault != null;
    }

    private static List<String> command(String... assignments) {
        return Stream.concat(Stream.of(PROGRAM), Arrays.stream(assignments)).toList();
    }

    /** Tells systemd that the service is stopping, and ends all notifications. */
    @Override
    public void close() {
        worker.close();
        worker.stop(LAST_LIMIT);
        send(LAST_LIMIT, "STOPPING=1", "STATUS=stopping; the proxies keep their last state");
        runner.close();
    }
}
