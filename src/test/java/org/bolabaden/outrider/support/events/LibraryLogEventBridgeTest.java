package org.bolabaden.outrider.support.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

/** Libraries have a word in the event log, and none of it is theirs. */
class LibraryLogEventBridgeTest {
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final LibraryLogEventBridge log = new LibraryLogEventBridge(events::add, PAUSE);

    private void warn(String logger, String words, Throwable thrown) {
        LogRecord record = new LogRecord(Level.WARNING, words);
        record.setLoggerName(logger);
        record.setThrown(thrown);
        log.publish(record);
    }

    private List<String> reasons() {
        return events.stream().map(event -> event.reason().orElseThrow()).toList();
    }

    @Test
    void itIsToldWhoWarnedAndWhereInTheCodeButNotWhatWasSaid() {
        warn("io.example.Client", "no handler for s3cret-word", new IllegalStateException("server said s3cret-word"));

        assertThat(events).hasSize(1).allMatch(event -> event.name().equals("internal_fault"));
        assertThat(reasons().getFirst())
                .contains("io.example.Client", "IllegalStateException", "LibraryLogEventBridgeTest")
                .doesNotContain("s3cret");
    }

    @Test
    void aMillionWarningsAreToldOnceAndCounted() {
        for (int i = 0; i < 1_000_000; i++) {
            warn("io.example.Client", "again", null);
        }
        warn("io.example.Other", "once", null);

        await().atMost(Duration.ofSeconds(20)).until(() -> reasons().stream().anyMatch(why -> why.contains("more")));
        assertThat(events).hasSizeLessThan(20);
        assertThat(reasons()).anyMatch(why -> why.startsWith("io.example.Other"));
        await().atMost(Duration.ofSeconds(20)).until(() -> {
            int before = events.size();
            Thread.sleep(PAUSE.multipliedBy(2));
            return events.size() == before;
        });
        warn("io.example.Client", "later", null);
        assertThat(reasons().getLast()).isEqualTo("io.example.Client has logged a warning");
    }

    @Test
    void whatIsNoWarningIsNotTold() {
        LogRecord record = new LogRecord(Level.INFO, "hello");
        record.setLoggerName("io.example.Client");
        log.publish(record);

        assertThat(events).isEmpty();
    }
}
