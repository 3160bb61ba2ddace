package org.bolabaden.outrider.blackbox;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test during which an Outrider has logged an internal error, whatever the test itself looks at. Each harness
 * hands in the output of the Outriders that it starts. Of tests that run concurrently, the first to end fails, so the
 * message names the source.
 */
public final class InternalErrors implements AfterEachCallback, AfterAllCallback {
    private static final Pattern ERROR = Pattern.compile(String.join(
            "|",
            // A library's warning is an internal_fault too. It counts only with an exception that is no I/O error.
            "\"event\":\"\\w+_fault\"(?!.*(has logged a warning(\"|; javax?\\.(n?io|net)\\.)|more warnings within))",
            "\"event\":\"(probe_(listener_failed|loop_failed|loop_died)|registry_reload_failed)\"",
            // These workers report a bug by the event of their ordinary failures.
            "\"event\":\"(traefik_api|registry_fetch|systemd_notify)_failed\".*java\\.(lang|util)\\.\\w+(Exception|Error)",
            "^\tat org\\.bolabaden\\."));

    private static final Map<Path, LogTail> LOGS = new HashMap<>();
    private static final Set<String> FOUND = new LinkedHashSet<>();

    /** Checks what an Outrider has printed. */
    public static synchronized void check(Object source, String output) {
        output.lines()
                // Docker keeps each line as a JSON string.
                .map(line -> line.startsWith("{\"log\":") ? line.replace("\\\"", "\"") : line)
                .filter(line -> line.contains("_fa") || line.contains("_died") || line.startsWith("\t"))
                .filter(ERROR.asPredicate())
                .forEach(line -> FOUND.add(source + ": " + line));
    }

    /** Checks that log after each test, until it is deleted. */
    public static synchronized void watch(Path log) {
        watch(log, 0);
    }

    /** The same from that byte on, unless the log is watched already. */
    public static synchronized void watch(Path log, long from) {
        LOGS.computeIfAbsent(log, _ -> new LogTail(log, from));
    }

    /** Checks that log for the last time. */
    public static synchronized void unwatch(Path log) {
        try (LogTail tail = LOGS.remove(log)) {
            if (tail != null) {
                check(log, tail.newLines());
            }
        }
    }

    /** Fails for the errors since the last call. */
    static synchronized void assertNone() {
        Map.copyOf(LOGS).forEach((log, tail) -> {
            check(log, tail.newLines());
            if (!log.toFile().exists()) {
                unwatch(log);
            }
        });
        String errors = String.join("\n", FOUND.stream().limit(10).toList());
        FOUND.clear();
        if (!errors.isEmpty()) {
            // .ci/repeatable.py knows these words.
            throw new AssertionError("Outrider had an internal error: " + errors);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        assertNone();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        assertNone();
    }
}
