package org.bolabaden.outrider.core.health.sentinel;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.BackgroundWriter;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.time.Deadline;

/** Keeps the decisions about the primaries across restarts. No caller waits for the disk after the start. */
final class PrimariesOnDisk implements AutoCloseable {

    // The history of failovers is written at most this often. A decision is written at once.
    private static final Duration HISTORY_EVERY = Duration.ofSeconds(1);

    private static final Duration MAX_WRITE = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Path file;
    private final InstantSource clock;
    private final BackgroundWriter thread = new BackgroundWriter("primaries-file");
    private final FailureReportingStateWriter writer;
    private volatile PrimaryStateFile written;
    private volatile PrimaryStateFile wanted;
    private Instant writtenAt = Instant.EPOCH;

    PrimariesOnDisk(Path stateDirectory, EventSink events, InstantSource clock) {
        this.file = PrimaryStateFile.in(stateDirectory);
        this.clock = clock;
        this.writer = new FailureReportingStateWriter(
                events, "if Outrider restarted now, it would forget the current primaries");
        this.written = read(file, events);
        this.wanted = written;
    }

    private static PrimaryStateFile read(Path file, EventSink events) {
        try {
            return PrimaryStateFile.read(file);
        } catch (IOException unreadable) {
            events.emit(
                    Event.warn("state_unreadable").reason(unreadable.getMessage() + "; the saved primaries are lost"));
            return PrimaryStateFile.NONE;
        }
    }

    PrimaryStateFile saved() {
        return written;
    }

    /** Returns why the last decision is not on the disk; empty if it is. Waits a moment for its write. */
    Optional<String> unsaved() {
        Deadline deadline = Deadline.after(MAX_WRITE);
        while (!wanted.decidesLike(written) && writer.fault().isEmpty() && !deadline.hasPassed()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        return wanted.decidesLike(written)
                ? Optional.empty()
                : writer.fault().or(() -> Optional.of("the disk is slow"));
    }

    void save(PrimaryStateFile next) {
        wanted = next;
        if (!next.equals(written)) {
            thread.submit(() -> write(next));
        }
    }

    private void write(PrimaryStateFile next) {
        boolean decided = !next.decidesLike(written);
        boolean historyDue = !next.equals(written) && clock.instant().isAfter(writtenAt.plus(HISTORY_EVERY));
        if (!decided && !historyDue) {
            return;
        }
        writtenAt = clock.instant();
        if (writer.write(() -> next.write(file))) {
            written = next;
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
