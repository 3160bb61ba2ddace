package org.bolabaden.outrider.core.haproxy.socket;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * The HAProxy worker that answers, from {@code show info}.
 *
 * @param pid the worker's process id: a new id means a new worker, which knows none of the earlier commands
 * @param version HAProxy's version
 * @param uptimeSeconds since the worker started
 */
public record WorkerInfo(long pid, String version, long uptimeSeconds) {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern RELEASE = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})");
    private static final int MAX_VERSION = 100;
    private static final int MAX_THREAD_GROUPS = 9_999;

    public static WorkerInfo parse(String response) throws UnreadableReplyException {
        return parse(ResponseLineBuffer.split(response));
    }

    public static WorkerInfo parse(List<String> response) throws UnreadableReplyException {
        long pid = number(value(response, "Pid: ").orElse(""));
        if (pid <= 0) {
            throw new UnreadableReplyException("'show info' with a Pid", String.join("\n", response));
        }
        return new WorkerInfo(
                pid,
                PrintableText.line(value(response, "Version: ").orElse("unknown"), MAX_VERSION),
                number(value(response, "Uptime_sec: ").orElse("")));
    }

    public boolean isAtLeast(int major, int minor) {
        Matcher release = RELEASE.matcher(version);
        return release.lookingAt()
                && (number(release.group(1)) > major
                        || (number(release.group(1)) == major && number(release.group(2)) >= minor));
    }

    /** Returns the worker's number of thread groups; 1 if the lines of {@code show info} do not say. */
    public static int threadGroups(List<String> response) {
        return Math.clamp(number(value(response, "NbThreadGroups: ").orElse("")), 1, MAX_THREAD_GROUPS);
    }

    private static Optional<String> value(List<String> response, String start) {
        for (String line : response) {
            if (line.startsWith(start)) {
                return Optional.of(line.substring(start.length()).strip());
            }
        }
        return Optional.empty();
    }

    private static long number(String text) {
        return NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    /**
     * Returns true if this is a later reading of that worker. In a container, a HAProxy that has started anew has the
     * same pid again.
     */
    public boolean continues(WorkerInfo earlier) {
        return pid == earlier.pid && earlier.uptimeSeconds <= uptimeSeconds + 1;
    }
}
