package org.bolabaden.outrider.core.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.Test;

/** The uptime and the events that release 151b60d stored are read after an upgrade. */
class ReleasedHistoryTest {
    private static final Path HISTORY = Released.release("151b60d").resolve("state/history");
    private static final long HOUR = Instant.parse("2026-12-26T02:00:00Z").getEpochSecond() / 3600;

    private final List<String> complaints = new ArrayList<>();
    private final UptimeFiles files = new UptimeFiles(HISTORY, complaints::add);

    @Test
    void theLastHoursAreRead() {
        assertThat(files.hours()).hasSize(7).containsKey("node:edge.test");
        assertThat(files.hours().get("service:site.test").today(HOUR)).isEqualTo(new UptimeTally(6, 0));
        assertThat(complaints).isEmpty();
    }

    @Test
    void earlierDaysCountForTheMonthAndTheYear() {
        assertThat(files.before(LocalDate.parse("2026-12-27").toEpochDay()))
                .containsEntry("service:new.test", new UptimeFiles.Past(new UptimeTally(2, 0), new UptimeTally(2, 0)));
        assertThat(complaints).isEmpty();
    }

    @Test
    void everyStoredEventIsRead() throws IOException {
        Path events = HISTORY.resolve("events.jsonl");

        assertThat(new RotatingJsonLog(events, 500_000).newestFirst("").map(Object::toString))
                .containsExactlyElementsOf(Files.readAllLines(events).reversed().stream()
                        .filter(line -> !line.isEmpty())
                        .toList());
    }
}
