package org.bolabaden.outrider.features.outputs.render;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * Decides when a failed step for an output is tried again: after 10 s, then after twice the last pause, at most 5
 * minutes.
 */
final class OutputRetryBackoff {
    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(5));

    private final Map<Path, Attempt> failed = new HashMap<>();

    private record Attempt(String what, int failures, Instant at) {}

    /** Returns true if the same attempt for this file has failed, and the pause before its retry is not over. */
    boolean waits(Path output, String what, Instant now) {
        Attempt attempt = failed.get(output);
        // If the failure lies in the future, the clock was set back: do not wait for the retry.
        return attempt != null
                && attempt.what().equals(what)
                && now.isBefore(attempt.at().plus(PAUSES.after(attempt.failures())))
                && !attempt.at().isAfter(now);
    }

    /**
     * Returns true if the last failure for this output was in the given kind of step, such as rendering.
     * {@code kind} is a prefix of the text that identifies the attempt.
     */
    boolean anyOf(Path output, String kind) {
        Attempt attempt = failed.get(output);
        return attempt != null && attempt.what().startsWith(kind);
    }

    void failed(Path output, String what, Instant now) {
        Attempt before = failed.get(output);
        int failures = before != null && before.what().equals(what) ? before.failures() + 1 : 1;
        failed.put(output, new Attempt(what, failures, now));
    }

    void passed(Path output) {
        failed.remove(output);
    }

    void retain(Set<Path> outputs) {
        failed.keySet().retainAll(outputs);
    }
}
