package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;

/** Runs the writes of a file of the state directory. A write that has failed is a fault until one works. Thread-safe. */
public final class FailureReportingStateWriter {

    private final Faults faults;
    private final String consequence;
    private long writes;
    private volatile Optional<String> fault = Optional.empty();

    /** The action that writes the state file. */
    public interface Writing {
        void write() throws IOException;
    }

    /** Creates a writer whose event tells that consequence of going on without the file. */
    public FailureReportingStateWriter(EventSink events, String consequence) {
        this.faults = new Faults(events);
        this.consequence = consequence;
    }

    /** Writes a state that the caller no longer changes. If that fails, it is tried again until a later write replaces it. */
    public synchronized boolean keep(Writing writing) {
        long number = writes + 1;
        return run(writing, failed -> failed.retriedBy(() -> retry(number, writing)));
    }

    private synchronized void retry(long number, Writing writing) {
        if (writes == number) {
            keep(writing);
        }
    }

    /** Writes for a caller that tries again by itself, and returns true if the file is on the disk now. */
    public synchronized boolean write(Writing writing) {
        return run(writing, UnaryOperator.identity());
    }

    private boolean run(Writing writing, UnaryOperator<Fault> retried) {
        writes++;
        try {
            writing.write();
            fault = Optional.empty();
        } catch (IOException failed) {
            fault = Optional.of(FileErrorMessages.describe(failed));
        }
        faults.set(fault.map(why ->
                retried.apply(unwritten(why + "; Outrider keeps running without saving this state: " + consequence))));
        return fault.isEmpty();
    }

    /** Returns the fault that something in the state directory cannot be written. */
    public static Fault unwritten(String why) {
        return Fault.ofPart(
                Event.warn("state_not_written").reason(why),
                "the state directory cannot be written",
                "Check that state_dir has free space, and is writable by Outrider's user.");
    }

    /** Returns why the last write failed; empty if it worked. Never blocks. */
    public Optional<String> fault() {
        return fault;
    }
}
