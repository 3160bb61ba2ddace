package org.bolabaden.outrider.haproxy;

import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.observe.PrintableText;

/**
 * Which process answers, from {@code show info}.
 *
 * @param pid the worker's process id: another one means another worker, which knows nothing that the last one was told
 * @param version HAProxy's version
 * @param uptimeSeconds since the worker started
 */
public record WorkerInfo(long pid, String version, long uptimeSeconds) {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final int LONGEST_VERSION = 100;

    static WorkerInfo parse(String answer) throws UnreadableReplyException {
        long pid = number(value(answer, "Pid").orElse(""));
        if (pid <= 0) {
            throw new UnreadableReplyException("'show info' with a Pid", answer);
        }
        return new WorkerInfo(
                pid,
                PrintableText.line(value(answer, "Version").orElse("unknown"), LONGEST_VERSION),
                number(value(answer, "Uptime_sec").orElse("")));
    }

    /** Three of some eighty lines are wanted, four times a second. */
    private static Optional<String> value(String answer, String name) {
        String start = name + ": ";
        int at = answer.startsWith(start) ? 0 : answer.indexOf("\n" + start) + 1;
        int end = answer.indexOf('\n', at);
        return answer.startsWith(start, at)
                ? Optional.of(answer.substring(at + start.length(), end < 0 ? answer.length() : end)
                        .strip())
                : Optional.empty();
    }

    private static long number(String text) {
        return NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
    }
}
