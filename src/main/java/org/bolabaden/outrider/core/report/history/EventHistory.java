package org.bolabaden.outrider.core.report.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.EventJson;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.RecordedEvent;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;
import org.jspecify.annotations.Nullable;

/** The recent events, of this process and of those before it. */
final class EventHistory {
    private static final long BYTES = 500_000;

    private final RotatingJsonLog journal;
    private final EventLog events;
    private final EventJson json;
    private @Nullable List<String> earlier;
    private long written;

    EventHistory(Path file, EventLog events, EventJson json) {
        this.journal = new RotatingJsonLog(file, BYTES);
        this.events = events;
        this.json = json;
    }

    /**
     * Returns the events of earlier processes. They are read when first needed, and before this process appends its
     * own.
     */
    private synchronized List<String> earlier() {
        if (earlier == null) {
            earlier = journal.newestFirst("")
                    .filter(EventHistory::isEvent)
                    .limit(EventLog.REMEMBERED)
                    .map(EventHistory::shown)
                    .toList()
                    .reversed();
        }
        return earlier;
    }

    /** An earlier release may have stored the values of a rule. */
    private static String shown(JsonNode line) {
        if (line instanceof ObjectNode event && event.path("reason").isTextual()) {
            event.put("reason", TraefikRuleRedactor.of(event.path("reason").asText()));
        }
        return line.toString();
    }

    private static boolean isEvent(JsonNode line) {
        try {
            return line.path("event").isTextual()
                    && Instant.parse(line.path("ts").asText()).isAfter(Instant.EPOCH);
        } catch (DateTimeException damaged) {
            return false;
        }
    }

    /** Returns the last events as JSON lines, the oldest first. */
    List<String> last(int limit) {
        List<RecordedEvent> own = tail(events.since(0), limit);
        return Stream.concat(
                        tail(earlier(), limit - own.size()).stream(),
                        own.stream().map(json::line))
                .toList();
    }

    private static <T> List<T> tail(List<T> all, int max) {
        return all.subList(Math.max(0, all.size() - max), all.size());
    }

    /** Appends the events that are not in the journal yet. Only one thread may call this. */
    void write() throws IOException {
        List<RecordedEvent> unwritten = events.since(written);
        if (!unwritten.isEmpty()) {
            var _ = earlier();
            journal.append(unwritten.stream().map(json::line).toList());
            written = unwritten.getLast().id();
        }
    }
}
