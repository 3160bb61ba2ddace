package org.bolabaden.outrider.apply.render;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides when a failed step for an output is tried again: after 10 s, then after twice the last pause, at most 5
 * minutes.
 */
final class OutputBackoff {
    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private final Map<Path, Attempt> failed = new HashMap<>();

    private record Attempt(String what, Duration pause, Instant next) {}

    /** Returns true if the same attempt for this file has failed, and the pause before its retry is not over. */
    boolean waits(Path output, String what, Instant now) {
        Attempt attempt = failed.get(output);
        // If the retry is more than one pause away, the clock was set back: do not wait for it.
        return attempt != null
                && attempt.what().equals(what)
                && now.isBefore(attempt.next())
                && !attempt.next().isAfter(now.plus(attempt.pause()));
    }

    /**
     * Returns true if the last failure for this rendered file was in the given kind of step, such as rendering.
     * {@code kind} is a prefix of the text that identifies the attempt.
     */
    boolean anyOf(Path output, String kind) {
        Attempt attempt = failed.get(output);
        return attempt != null && attempt.what().startsWith(kind);
    }

    void failed(Path output, String what, Instant now) {
        Attempt before = failed.get(output);
        Duration pause = FIRST;
        if (before != null && before.what().equals(what)) {
            Duration twice = before.pause().multipliedBy(2);
            pause = twice.compareTo(LONGEST) < 0 ? twice : LONGEST;
        }
        failed.put(output, new Attempt(what, pause, now.plus(pause)));
    }

    void passed(Path output) {
        failed.remove(output);
    }

    void retain(Set<Path> outputs) {
        failed.keySet().retainAll(outputs);
    }
}
