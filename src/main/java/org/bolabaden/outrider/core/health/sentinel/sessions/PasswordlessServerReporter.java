package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.ConnectionTarget;

/** Logs once for each server that needs no login although one is configured. Confined to one event loop. */
final class PasswordlessServerReporter implements Consumer<ConnectionTarget> {
    // Bounds the servers that are remembered; no fleet has this many.
    private static final int MAX_SERVERS = 1_024;

    private final EventSink events;
    private final Set<Endpoint> reported = new HashSet<>();

    PasswordlessServerReporter(EventSink events) {
        this.events = events;
    }

    @Override
    public void accept(ConnectionTarget target) {
        if (reported.size() < MAX_SERVERS && reported.add(target.address())) {
            events.emit(Event.info("login_not_needed")
                    .backend(target.address())
                    .reason("the server has no password or no such user, so Outrider"
                            + " connects without the configured credentials"));
        }
    }
}
