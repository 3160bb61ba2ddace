package org.bolabaden.outrider.support.events;

import java.util.function.Supplier;

/**
 * A fault that lasts for a while, and is reported once when it begins and once when it ends. The class is
 * thread-safe.
 */
public final class TrackedFault {
    private final EventSink events;
    private boolean present;

    /** Creates the tracker with no fault present. */
    public TrackedFault(EventSink events) {
        this.events = events;
    }

    /** Records that the fault is present, and emits the event if it was not present before. */
    public synchronized void begins(Supplier<Event> event) {
        if (!present) {
            present = true;
            events.emit(event.get());
        }
    }

    /** Records that the fault is gone, and emits the event if it was present before. */
    public synchronized void ends(Supplier<Event> event) {
        if (present) {
            present = false;
            events.emit(event.get());
        }
    }

    /** Records that the fault is gone, without an event. */
    public synchronized void ends() {
        present = false;
    }
}
