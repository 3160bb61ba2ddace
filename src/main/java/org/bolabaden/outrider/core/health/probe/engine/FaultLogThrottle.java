package org.bolabaden.outrider.core.health.probe.engine;

import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Reports a fault when it begins, and again only after a minute without it, so that a fault which occurs a thousand
 * times a second does not fill the log.
 */
final class FaultLogThrottle {
    private static final long QUIET = TimeUnit.MINUTES.toNanos(1);

    private final EventSink events;
    private boolean active;
    private long lastSeen;

    FaultLogThrottle(EventSink events) {
        this.events = events;
    }

    void seen(Event event, long now) {
        if (!active || now - lastSeen > QUIET) {
            events.emit(event);
        }
        active = true;
        lastSeen = now;
    }
}
