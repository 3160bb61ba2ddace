package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservation;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Passes one Sentinel's observations on to one service's tracker in order: first a view of the master, then the events
 * published since the subscription. Events that find the buffer full are held until the next view.
 */
final class SentinelObservationSequencer {
    // Bounds the held events. A failover has some 20, and several masters can fail over at once.
    private static final int MAX_HELD = 256;

    private final Endpoint address;
    private final Predicate<SentinelObservation> out;
    private final Deque<SentinelObservation> held = new ArrayDeque<>();
    private Optional<SentinelId> shown = Optional.empty();
    private Optional<SentinelObservation.Lost> pendingLoss = Optional.empty();

    /**
     * Creates the sequencer from one Sentinel to one service.
     *
     * @param address where the Sentinel is reached
     * @param out takes an observation, or returns false if it has no room
     */
    SentinelObservationSequencer(Endpoint address, Predicate<SentinelObservation> out) {
        this.address = address;
        this.out = out;
    }

    /** Passes on the Sentinel's view. Returns false if the buffer is full; the Sentinel must then be asked again. */
    boolean viewed(Instant at, SentinelId id, SentinelMasterReply reply, Map<SentinelId, Endpoint> others) {
        if (shown.filter(other -> !other.equals(id)).isPresent()) {
            lost(at);
        }
        if (!settled() || !out.test(new SentinelObservation.Viewed(at, id, address, reply, others))) {
            return false;
        }
        shown = Optional.of(id);
        while (!held.isEmpty()) {
            if (!out.test(held.peekFirst())) {
                return false;
            }
            held.removeFirst();
        }
        return true;
    }

    /** Passes on an event of the Sentinel. Returns true if it was passed on, or is held until the first view. */
    boolean heard(Instant at, SentinelId id, SentinelEvent event) {
        SentinelObservation observation = new SentinelObservation.Heard(at, id, address, event);
        if (shown.isPresent() && held.isEmpty() && out.test(observation)) {
            return true;
        }
        if (held.size() == MAX_HELD) {
            held.removeFirst();
        }
        held.addLast(observation);
        return shown.isEmpty();
    }

    /** Reports that the connection to the Sentinel was lost. */
    void lost(Instant at) {
        held.clear();
        shown.ifPresent(id -> pendingLoss = Optional.of(new SentinelObservation.Lost(at, id, address)));
        shown = Optional.empty();
        settled();
    }

    /**
     * Resends the observation that a Sentinel's connection was lost, if a full buffer refused it earlier. Returns true
     * if no such observation is left to send.
     */
    boolean settled() {
        if (pendingLoss.filter(out).isPresent()) {
            pendingLoss = Optional.empty();
        }
        return pendingLoss.isEmpty();
    }
}
