package org.bolabaden.outrider.support.events;

import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;

/**
 * Counts events: {@code outrider_events_total{event,level}} for those that were logged, and
 * {@code outrider_events_suppressed_total{event}}. It is thread-safe, and stays small because event names are few and
 * fixed.
 */
public final class EventCounts {
    private final Map<Tags, Long> logged = new ConcurrentHashMap<>();
    private final Map<Tags, Long> suppressed = new ConcurrentHashMap<>();

    EventCounts() {}

    void logged(Event event) {
        logged.merge(Tags.of("event", event.name(), "level", event.level().word()), 1L, Long::sum);
    }

    void suppressed(Event event) {
        suppressed.merge(Tags.of("event", event.name()), 1L, Long::sum);
    }

    /** Registers the counters as metrics. */
    public void register(DynamicLabelMeters meters) {
        meters.counters("outrider.events", "Events logged, by name and level.", () -> logged);
        meters.counters(
                "outrider.events.suppressed",
                "Events suppressed because they repeated too often for one backend or service.",
                () -> suppressed);
    }
}
