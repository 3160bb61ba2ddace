package org.bolabaden.outrider.support.events;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns what libraries log, print to standard error or throw in their own threads into {@code internal_fault} events,
 * which name the library and the place in the code. A library's message is never included, because a client's warning
 * may repeat what its server said, even a password. The messages of Outrider's own loggers are constants, and are
 * included.
 *
 * <p>Each source is reported at most once a minute, with a count of its further messages.
 */
public final class LibraryLogEventBridge extends Handler {
    private static final String OURS = "org.bolabaden.outrider.";
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final int MAX_SOURCES = 32;
    private static final String OTHERS = "other libraries";
    private static final int MAX_CAUSES = 3;
    private static final int MAX_FRAMES = 6;

    private final EventSink events;
    private final Duration pause;
    // The sources that were reported within the last pause, each with its number of messages since.
    private final Map<String, Integer> quiet = new HashMap<>();

    LibraryLogEventBridge(EventSink events, Duration pause) {
        this.events = events;
        this.pause = pause;
        setLevel(Level.WARNING);
    }

    /**
     * Redirects logging and standard error into events. From now on, only a command's own final message reaches
     * standard error.
     */
    public static void replaceStandardError(EventSink events) {
        LibraryLogEventBridge log = new LibraryLogEventBridge(events, PAUSE);
        Logger root = Logger.getLogger("");
        for (Handler other : root.getHandlers()) {
            root.removeHandler(other);
        }
        root.addHandler(log);
        root.setLevel(Level.WARNING);
        Thread.setDefaultUncaughtExceptionHandler((thread, fault) -> log.ended(thread.getName(), fault));
        System.setErr(new PrintStream(log.new Printed(), true, StandardCharsets.UTF_8));
    }

    /** Turns logging off, for short-lived commands, which print their own errors, and for a sidecar that stops. */
    public static void silence() {
        Logger.getLogger("").setLevel(Level.OFF);
    }

    @Override
    public void publish(LogRecord record) {
        if (!isLoggable(record)) {
            return;
        }
        String source = String.valueOf(record.getLoggerName());
        boolean ours = source.startsWith(OURS);
        String message = ours ? ": " + record.getMessage() : " has logged a warning";
        report(source, message + trace(record.getThrown()));
    }

    private void ended(String thread, Throwable fault) {
        report("thread " + thread, " has failed" + trace(fault));
    }

    private void report(String from, String what) {
        String source;
        synchronized (quiet) {
            source = quiet.containsKey(from) || quiet.size() < MAX_SOURCES ? from : OTHERS;
            if (quiet.computeIfPresent(source, (known, count) -> count + 1) != null) {
                return;
            }
            quiet.put(source, 0);
        }
        events.emit(Event.warn("internal_fault").reason(source + what));
        Thread.ofVirtual().name("library-log").start(() -> sumUp(source));
    }

    /** Reports a source's message count after each pause, until it has been silent for a whole pause. */
    private void sumUp(String source) {
        try {
            int count = 1;
            while (count > 0) {
                Thread.sleep(pause);
                synchronized (quiet) {
                    count = Optional.ofNullable(quiet.replace(source, 0)).orElse(0);
                    if (count == 0) {
                        quiet.remove(source);
                    }
                }
                if (count > 0) {
                    events.emit(Event.warn("internal_fault")
                            .reason(source + " has logged " + count + " more warnings within " + pause.toSeconds()
                                    + " s"));
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Describes an exception and its causes by type and code location, without their messages. */
    private static String trace(@Nullable Throwable thrown) {
        List<String> causes = new ArrayList<>();
        for (Throwable cause = thrown; cause != null && causes.size() < MAX_CAUSES; cause = cause.getCause()) {
            causes.add(cause.getClass().getName() + " at " + places(cause.getStackTrace()));
        }
        return causes.isEmpty() ? "" : "; " + String.join("; caused by ", causes);
    }

    private static String places(StackTraceElement[] frames) {
        return Arrays.stream(frames)
                .limit(MAX_FRAMES)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber())
                .collect(Collectors.joining(" < "));
    }

    @Override
    public void flush() {
        // There is nothing to flush, because the event log's own thread writes the events.
    }

    @Override
    public void close() {
        // The event log is closed by its owner, not by this handler.
    }

    /** Replaces standard error. It discards the text and reports which class printed it. */
    private final class Printed extends OutputStream {
        @Override
        public void write(int any) {
            if (any == '\n') {
                report("standard error", " received unexpected output from " + printer());
            }
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            for (int at = from; at < from + length; at++) {
                if (bytes[at] == '\n') {
                    write('\n');
                    return;
                }
            }
        }

        private static String printer() {
            return StackWalker.getInstance()
                    .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                            .filter(name -> !name.startsWith("java.")
                                    && !name.startsWith(LibraryLogEventBridge.class.getName()))
                            .findFirst())
                    .orElse("the JDK");
        }
    }
}
