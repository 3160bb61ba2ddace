package org.bolabaden.outrider.support.events;

/** Takes events; never blocks and never throws, so that any thread may report. */
@FunctionalInterface
public interface EventSink {
    /** Records that the event happened now. */
    void emit(Event event);
}
