package org.bolabaden.outrider.support.events;

import java.util.List;

/** Takes events; never blocks and never throws, so that any thread may report. */
@FunctionalInterface
public interface EventSink {
    /** Records that the event happened now. */
    void emit(Event event);

    /** Takes the present faults of a source in place of its earlier ones. Only {@link Faults} calls this. */
    default void hold(Faults source, List<Fault> present) {}
}
