package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.bolabaden.outrider.support.process.ProcessRunner.Result;

/**
 * Runs the command of an {@code exec} check and interprets its exit. Environment variables tell the command which
 * backend to check. They are few and the same wherever Outrider was started; only {@code PATH} is inherited.
 *
 * @param words the program and its arguments
 * @param fixedEnvironment the environment variables that are the same for each run
 * @param port the port that is checked
 */
record ExternalCommand(List<String> words, Map<String, String> fixedEnvironment, int port) {
    /** A check's command gets half a second to tidy up after its timeout, and one pipe read of its output is kept. */
    static final ProcessRunner.Options OPTIONS = new ProcessRunner.Options(false, Duration.ofMillis(500), 4096);

    private static final int MAX_LINE = 200;
    private static final String STANDARD_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    // A fallback time limit for a check's command, in case the probe loop has died. Normally the loop ends the command
    // at the check's timeout, at most a minute.
    private static final Duration LAST_RESORT = Duration.ofMinutes(5);

    private static final Pattern ERRNO = Pattern.compile("error[=:] ?([0-9]+)");

    static ExternalCommand of(HealthCheckDefinition.Exec check, Backend backend, ProbeSettings settings) {
        Endpoint checked = check.common().of(backend.id().endpoint());
        Map<String, String> fixedEnvironment = Map.of(
                "PATH", Optional.ofNullable(System.getenv("PATH")).orElse(STANDARD_PATH),
                "LANG", "C.UTF-8",
                "OUTRIDER_NODE", settings.node().value(),
                "OUTRIDER_SERVICE", backend.id().service().value(),
                "OUTRIDER_BACKEND_HOST", checked.host(),
                "OUTRIDER_BACKEND_PORT", Integer.toString(checked.port()));
        return new ExternalCommand(check.command(), fixedEnvironment, checked.port());
    }

    /** Runs the command until it ends or the thread is interrupted. */
    Result run(ProcessRunner runner, InetSocketAddress address) {
        Map<String, String> environment = new HashMap<>(fixedEnvironment);
        environment.put("OUTRIDER_BACKEND_ADDRESS", address.getAddress().getHostAddress());
        return runner.run(words, environment, LAST_RESORT);
    }

    /** Returns why the command's result is a failure, or empty if the check passed. */
    static Optional<FailureReason> judge(Result result) {
        return switch (result) {
            case Result.Ended ended when ended.exit() == 0 -> Optional.empty();
            case Result.Ended ended -> failed(end(ended.exit()));
            case Result.TimedOut late -> Optional.of(new FailureReason(Kind.RESPONSE_TIMEOUT));
            case Result.NotStarted not -> failed(startFailure(errno(not)));
            case Result.Stopped stopped -> failed("stopped");
        };
    }

    /** Returns true if the command did not start because the machine or this process lacks resources. */
    static boolean overburdened(Result result) {
        return result instanceof Result.NotStarted not
                && switch (errno(not)) {
                    // These error numbers are EAGAIN, ENOMEM, ENFILE and EMFILE.
                    case 11, 12, 23, 24 -> true;
                    default -> false;
                };
    }

    /**
     * Returns the first line of the command's output, escaped and with secrets masked.
     *
     * @param words the command, whose passwords the output may repeat
     */
    static String firstLine(List<String> words, Result result) {
        String output = switch (result) {
            case Result.Ended ended -> ended.output();
            case Result.TimedOut late -> late.output();
            case Result.NotStarted not -> "";
            case Result.Stopped stopped -> "";
        };
        String first = output.lines().findFirst().orElse("");
        if (first.isBlank()) {
            return "";
        }
        String shown = ProgramOutputRedactor.about(String.join(" ", words)).shown(first);
        return PrintableText.escaped(shown, MAX_LINE);
    }

    private static Optional<FailureReason> failed(String how) {
        return Optional.of(new FailureReason(Kind.EXEC, how));
    }

    /** Describes an exit status as a shell does: a status above 128 stands for a signal. */
    private static String end(int exit) {
        return exit > 128 && exit <= 128 + 64 ? "signal " + (exit - 128) : "exit " + exit;
    }

    private static String startFailure(int errno) {
        return switch (errno) {
            // These error numbers are ENOENT and ENOTDIR.
            case 2, 20 -> "not_found";
            // These error numbers are EPERM and EACCES.
            case 1, 13 -> "not_permitted";
            default -> "not_started";
        };
    }

    /** Extracts the error number, which the JDK gives only in its message; returns 0 if it is missing. */
    private static int errno(Result.NotStarted not) {
        Matcher number = ERRNO.matcher(not.reason());
        return number.find() ? Integer.parseInt(number.group(1)) : 0;
    }
}
