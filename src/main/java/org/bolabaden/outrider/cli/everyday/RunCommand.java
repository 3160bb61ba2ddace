package org.bolabaden.outrider.cli.everyday;

import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.StateDirectoryLock;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.command.GettingStartedHint;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.haproxy.socket.FollowingLimit;
import org.bolabaden.outrider.core.haproxy.socket.OpenResponses;
import org.bolabaden.outrider.core.sidecar.SidecarLaunchInputs;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventJson;
import org.bolabaden.outrider.support.events.RecordedEvent;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.ReloadSignalHandler;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code outrider run} runs the sidecar.
 *
 * <p>An error in watcher.yaml, or in the registry when there is no earlier one to fall back on, prints one line and
 * ends the command with exit code 2.
 */
@Command(name = "run", description = "Runs the sidecar. This is the default command.")
public final class RunCommand extends BaseCommand {
    // A stop may take this long: more than all its steps wait for, and less than Docker's 10 s before it kills.
    private static final Duration MAX_STOP = Duration.ofSeconds(8);

    // The original standard error. System.err is later redirected into events, but this command's messages must not be.
    private final PrintStream errors = System.err;

    @Option(
            names = "--allow-shrink",
            description = "Start even if services.yaml drops over half of the services or backends")
    private boolean force;

    @Option(names = "--json", description = "Log JSON lines on a terminal too, as in a pipe or a container")
    private boolean json;

    @Option(
            names = "--haproxy",
            paramLabel = "SOCKET",
            description = "Manage the backends of the HAProxy at this runtime socket; needs no configuration")
    private @Nullable String haproxy;

    @Option(names = "--observe", description = "Dry run: report what would change in HAProxy")
    private boolean observe;

    @Override
    public Integer call() throws Exception {
        ReloadSignalHandler signals = ReloadSignalHandler.takeOver();
        ConfigurationDirectory directory = ifNeeded(withOptions(files()), System.getenv());
        NodeSettings settings = directory.settings();
        if (directory.isEmpty()
                && new RegistryHistory(directory, settings.stateDir(), event -> {})
                        .generations()
                        .isEmpty()) {
            throw new IllegalStateException(GettingStartedHint.text(directory()));
        }
        NodeSettings.Haproxy proxy = settings.haproxy();
        Optional<String> tooLarge = proxy.socket().filter(_ -> proxy.followed()).flatMap(FollowingLimit::refusal);
        if (tooLarge.isPresent()) {
            throw new IllegalStateException(tooLarge.get());
        }
        StateDirectoryLock lock = StateDirectoryLock.take(settings.stateDir());
        try {
            return endingCleanly(errors, stopRequested -> run(directory, settings, signals, stopRequested));
        } finally {
            lock.close();
        }
    }

    private ConfigurationDirectory withOptions(ConfigurationDirectory directory) {
        ConfigurationDirectory observing = observe ? directory.with("OUTRIDER_HAPROXY_OBSERVE", "true") : directory;
        if (haproxy == null) {
            return observing;
        }
        if (haproxy.isBlank()) {
            throw misused("--haproxy is empty, expected a runtime socket such as /run/haproxy/admin.sock");
        }
        // A path in a file is relative to that file, and one on the command line to the working directory.
        boolean plainPath = !haproxy.contains(":") && !haproxy.contains("@");
        return observing.following(plainPath ? Path.of(haproxy).toAbsolutePath().toString() : haproxy);
    }

    /**
     * Runs the work so that a stop by signal exits with 0, after the work has ended. By default Java exits with 128
     * plus the signal's number, which systemd, Docker and Kubernetes treat as a failure, although a signal is the
     * normal way to stop a service.
     */
    static int endingCleanly(PrintStream errors, ToIntFunction<BooleanSupplier> work) {

        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> awaitEnd(errors, ended), "end"));
        try {
            int exit = work.applyAsInt(RunCommand::isShuttingDown);
            if (isShuttingDown()) {
                OpenResponses.await();
                // Exit with 0 whatever the result: a start that a signal interrupted has not failed.
                Runtime.getRuntime().halt(FINE);
            }
            return exit;
        } finally {
            ended.countDown();
        }
    }

    /**
     * Asks the runtime, which refuses to change its hooks during a shutdown. A flag that our own hook sets could come
     * too late: hooks start in any order, and that of Quarkus may end the work first.
     */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }

    private static void awaitEnd(PrintStream errors, CountDownLatch ended) {

        try {
            if (!ended.await(MAX_STOP.toSeconds(), TimeUnit.SECONDS)) {
                errors.println("outrider: did not end within " + MAX_STOP.toSeconds() + " s, forcing exit");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Function<RecordedEvent, String> logLine(NodeSettings settings) {
        Terminal terminal = terminal().withPlainCodes();
        return !json && TerminalEventLogFormatter.shouldUse(terminal)
                ? new TerminalEventLogFormatter(terminal, settings.api())::line
                : new EventJson(settings.node().value())::line;
    }

    private int run(
            ConfigurationDirectory directory,
            NodeSettings settings,
            ReloadSignalHandler signals,
            BooleanSupplier stopRequested) {
        int[] exit = {FINE};
        BiConsumer<Integer, Throwable> ended = (code, failure) -> {
            exit[0] = failure == null ? code : BAD_USAGE;
            // Quarkus fails to start in a JVM that is already shutting down. That failure is not reported.
            if (failure != null && !stopRequested.getAsBoolean()) {
                Throwable root = failure;
                while (root.getCause() != null) {
                    root = root.getCause();
                }
                String message = String.valueOf(root.getMessage());
                terminal()
                        .remark(
                                root instanceof ConfigurationException
                                        ? message
                                        : "outrider: cannot start: " + message);
            }
        };
        SidecarLaunchInputs.run(directory, settings, force, signals, logLine(settings), () -> Quarkus.run(null, ended));
        return exit[0];
    }

    /** Finds a place for the state of a plain user who follows a HAProxy, and who may not write /var/lib/outrider. */
    private static ConfigurationDirectory ifNeeded(ConfigurationDirectory directory, Map<String, String> environment)
            throws ConfigurationException {
        NodeSettings settings = directory.settings();
        Path usual = NodeSettings.USUAL_STATE_DIR;
        if (!settings.haproxy().followed()
                || !settings.stateDir().equals(usual)
                || Files.isWritable(Files.exists(usual) ? usual : usual.resolveSibling(""))) {
            return directory;
        }
        return ownUid().flatMap(uid -> Stream.of(
                                Path.of(environment.getOrDefault("XDG_STATE_HOME", ""), "outrider"),
                                Path.of(environment.getOrDefault("HOME", ""), ".local/state/outrider"),
                                Path.of("/var/tmp/outrider-" + uid))
                        .filter(place -> place.isAbsolute() && makeOwn(place, uid))
                        .findFirst())
                .map(place -> directory.with("OUTRIDER_STATE_DIR", place.toString()))
                .orElse(directory);
    }

    private static Optional<Object> ownUid() {
        try {
            return Optional.of(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException noProc) {
            return Optional.empty();
        }
    }

    /** Another user may have made a directory or a link of that name in /var/tmp. */
    private static boolean makeOwn(Path place, Object uid) {
        try {
            Files.createDirectories(place, DurableDirectory.PRIVATE);
            return Files.getAttribute(place, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                            .equals(uid)
                    && Files.isWritable(place);
        } catch (IOException refused) {
            return false;
        }
    }

    /**
     * The log of {@code outrider run} for a person at a terminal.
     *
     * @param api the settings of the HTTP interface, whose page the log names at the start
     */
    record TerminalEventLogFormatter(Terminal terminal, NodeSettings.Api api) {
        /**
         * Returns true if standard output is a terminal, and not the log of a container that was given one ({@code docker
         * run -t}).
         */
        static boolean shouldUse(Terminal terminal) {
            try {
                return terminal.interactive() && !Files.isSameFile(Path.of("/proc/self/fd/1"), Path.of("/proc/1/fd/1"));
            } catch (IOException anotherUsersProcess) {
                return true;
            }
        }

        String line(RecordedEvent recorded) {
            Event event = recorded.event();
            String details = Stream.of(
                            event.service(),
                            event.backend(),
                            event.from().flatMap(from -> event.to().map(to -> from + " -> " + to)),
                            event.reason(),
                            event.duration().map(took -> "(" + took.toMillis() + " ms)"))
                    .flatMap(Optional::stream)
                    .map(detail -> "  " + detail)
                    .collect(Collectors.joining());
            String line =
                    terminal.faint(recorded.at().truncatedTo(ChronoUnit.SECONDS).toString()) + "  " + level(event)
                            + "  " + terminal.strong(event.name()) + details;
            return event.name().equals("started")
                    ? line + "\nThe status page is at " + terminal.strong(page()) + " (Ctrl-C stops Outrider)"
                    : line;
        }

        private String level(Event event) {
            return switch (event.level()) {
                case INFO -> "info ";
                case WARN -> terminal.doubtful("warn ");
                case ERROR -> terminal.bad("error");
            };
        }

        private String page() {
            String host = switch (api.listen().host()) {
                case "0.0.0.0" -> "127.0.0.1";
                case "::" -> "::1";
                default -> api.listen().host();
            };
            return (api.tls().isPresent() ? "https://" : "http://")
                    + new Endpoint(host, api.listen().port()) + "/";
        }
    }
}
