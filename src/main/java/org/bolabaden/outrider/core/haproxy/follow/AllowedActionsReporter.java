package org.bolabaden.outrider.core.haproxy.follow;

import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Logs one line for each hand-written backend at the start, and again when its allowed actions change. Not thread-safe.
 */
final class AllowedActionsReporter {
    private final EventSink events;
    private Map<ServiceName, AllowedActions> reported = Map.of();

    AllowedActionsReporter(EventSink events) {
        this.events = events;
    }

    /** Returns true if any backend's actions have changed. */
    boolean report(Map<ServiceName, AllowedActions> now) {
        Map<ServiceName, AllowedActions> before = reported;
        reported = now;
        if (now.equals(before)) {
            return false;
        }
        new TreeMap<>(now).forEach((service, actions) -> {
            AllowedActions last = before.get(service);
            if (last == null || !last.summary().equals(actions.summary())) {
                events.emit(
                        Event.info("haproxy_backend_actions").service(service).reason(actions.summary()));
            }
        });
        return true;
    }
}
