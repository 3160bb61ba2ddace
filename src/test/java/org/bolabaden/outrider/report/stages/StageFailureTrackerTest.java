package org.bolabaden.outrider.report.stages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventJson;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.junit.jupiter.api.Test;

class StageFailureTrackerTest {

    @Test
    void theStateDirectoryIsACauseWhileItCannotBeWritten() {
        try (EventLog events = new EventLog(
                new EventJson("alder"),
                InstantSource.system(),
                new PrintStream(OutputStream.nullOutputStream()),
                new EventJson("alder")::line,
                Optional.empty())) {
            StageFailureTracker parts = new StageFailureTracker(events, Stream::empty);
            FailureReportingStateWriter disk = new FailureReportingStateWriter(events, "drains");

            disk.write(() -> {
                throw new IOException("No space left on device");
            });
            events.emit(Event.warn("haproxy_command_failed").reason("an event without an end"));
            assertThat(parts.causes(Instant.now()))
                    .singleElement()
                    .extracting(Cause::why)
                    .asString()
                    .contains("No space left");

            disk.write(() -> {});
            assertThat(parts.causes(Instant.now())).isEmpty();
        }
    }
}
