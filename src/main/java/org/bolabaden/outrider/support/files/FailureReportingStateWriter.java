package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Runs the writes of a file of the state directory, and reports once when they fail and once when they work again. One
 * thread at a time may write.
 */
public final class FailureReportingStateWriter {
    private final EventSink events;
    private final String consequence;
    private volatile Optional<String> fault = Optional.empty();

    /** The action that writes the state file. */
    public interface Writing {
        void write() throws IOException;
    }

    /**
     * Creates a writer whose writes have not failed yet.
     *
     * @param consequence the consequence of going on without the file, for the event
     */
    public FailureReportingStateWriter(EventSink events, String consequence) {
        this.events = events;
        this.consequence = consequence;
    }

    /**
     * Runs the write, and reports if it begins or ceases to fail.
     *
     * @return true if the file is on the disk now
     */
    public boolean write(Writing writing) {
        try {
            writing.write();
            if (isBehind()) {
                events.emit(Event.info("state_written")
                        .reason("the state file is writable again" + " (resolved: " + consequence + ")"));
            }
            fault = Optional.empty();
        } catch (IOException failed) {
            String why = FileErrorMessages.describe(failed);
            if (!isBehind()) {
                events.emit(Event.warn("state_not_written")
                        .reason(why + "; Outrider keeps running without saving this state: " + consequence));
            }
            fault = Optional.of(why);
        }
        return !isBehind();
    }

    /** Returns true if the last write failed. */
    public boolean isBehind() {
        return fault.isPresent();
    }

    /** Returns why the last write failed; empty if it worked. */
    public Optional<String> fault() {
        return fault;
    }
}
