package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Decides when a server that the registry no longer lists may be deleted: when a reading of HAProxy shows it drained
 * and without sessions, or after {@link #MAX_DRAIN}. Maintenance, which {@code del server} needs, would cut its
 * sessions. Services with one primary are not waited for. Confined to the reconcile loop's thread; no I/O.
 */
public final class RemovedServerDrainTracker {
    /**
     * The longest wait for a removed server's sessions. {@code OldWorkerSessionLimits} bounds the same sessions after a
     * reload.
     */
    public static final Duration MAX_DRAIN = Duration.ofMinutes(30);

    private final EventSink events;
    private final Map<ServerRef, Draining> draining = new HashMap<>();

    private static final class Draining {
        private final long since;
        private boolean reported;
        private boolean over;

        Draining(long since) {
            this.since = since;
        }
    }

    RemovedServerDrainTracker(EventSink events) {
        this.events = events;
    }

    /** Notes which servers have to go. A server that is listed again starts anew at its next removal. */
    void setDesired(DesiredState desired, long now) {
        Set<ServerRef> surplus = desired.pools().stream()
                .filter(pool -> !pool.singlePrimary())
                .flatMap(pool -> pool.surplus().stream())
                .collect(Collectors.toSet());
        draining.keySet().retainAll(surplus);
        surplus.forEach(server -> draining.computeIfAbsent(server, any -> new Draining(now)));
    }

    /**
     * Updates which removed servers have finished draining. The reading of HAProxy must be a full one, in which the
     * sessions were counted after the states were read.
     */
    void read(ActualState actual, long now) {
        draining.forEach((server, drain) -> {
            if (actual.server(server)
                    .filter(state -> state.admin() == Admin.DRAIN)
                    .isEmpty()) {
                // The removed server is not draining, as after a reload with an older file. It may have new sessions,
                // so it is not ready for deletion.
                drain.over = false;
            } else if (!drain.over) {
                update(server, drain, actual.sessions(server), Duration.ofNanos(now - drain.since));
            }
        });
    }

    /** Returns true if the server's sessions have ended, or its time is up. */
    boolean isDrained(ServerRef server) {
        Draining drain = draining.get(server);
        return drain != null && drain.over;
    }

    private void update(ServerRef server, Draining drain, long sessions, Duration waited) {
        String limit = MAX_DRAIN.toMinutes() + " minutes";
        drain.over = sessions == 0 || waited.compareTo(MAX_DRAIN) >= 0;
        if (drain.over && sessions > 0) {
            report(server, Event.warn("backend_removed").reason("sessions cut after " + limit + ": " + sessions));
        } else if (drain.over && drain.reported) {
            report(
                    server,
                    Event.info("backend_removed")
                            .reason("its last session has ended")
                            .took(waited));
        } else if (!drain.over && !drain.reported) {
            drain.reported = true;
            report(
                    server,
                    Event.info("backend_draining")
                            .reason("the backend has left the service, and is removed from HAProxy when"
                                    + " its sessions have ended, after "
                                    + limit + " at the latest; open sessions: " + sessions));
        }
    }

    private void report(ServerRef server, Event event) {
        events.emit(server.in(event, Optional.empty()));
    }
}
