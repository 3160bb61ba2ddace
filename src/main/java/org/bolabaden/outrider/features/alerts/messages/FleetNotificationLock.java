package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport;

/**
 * Keeps the nodes that share a receiver from sending at the same moment. Not thread-safe.
 *
 * <p>A node announces each message {@link #LEAD} before it sends, which is normally within {@code group_for}. It draws
 * a ticket above all that it sees, as in Lamport's bakery. The lowest ticket goes first, and among equal ones the
 * earlier name. So whichever node sends second has heard what the first has delivered. The wait for a peer is bounded,
 * and a node without such peers never waits.
 */
public final class FleetNotificationLock {
    // Two polls of 2 s, one for the announcement and one for the result, and a second for the delivery.
    private static final Duration LEAD = Duration.ofSeconds(5);
    private static final int MAX_AHEAD = 3;

    private final String node;
    private Optional<Instant> announced = Optional.empty();
    private long ticket;

    public FleetNotificationLock(String node) {
        this.node = node;
    }

    /**
     * Announces the next message if it is near, and returns true if it may go now.
     *
     * @param peers the reports on the same receiver, by the names of the peers that answer
     */
    public boolean take(Optional<Instant> due, Map<String, AlertDeliveryReport> peers, Instant now) {
        if (due.isEmpty() || due.get().isAfter(now.plus(LEAD))) {
            end();
            return false;
        }
        if (announced.isEmpty()) {
            ticket = 1
                    + peers.values().stream()
                            .mapToLong(AlertDeliveryReport::ticket)
                            .max()
                            .orElse(0);
        }
        Instant since = announced.filter(now::isAfter).orElse(now);
        announced = Optional.of(since);
        return !due.get().isAfter(now)
                && (peers.isEmpty() || !since.plus(waitAmong(peers)).isAfter(now));
    }

    private Duration waitAmong(Map<String, AlertDeliveryReport> peers) {
        long ahead = peers.entrySet().stream()
                .filter(peer -> isAhead(peer.getKey(), peer.getValue().ticket()))
                .count();
        // The bounds differ, so that the nodes behind a peer that hangs do not all give up together.
        return ahead == 0 ? LEAD : LEAD.multipliedBy(2 + Math.min(ahead, MAX_AHEAD));
    }

    private boolean isAhead(String peer, long its) {
        return its > 0 && (its < ticket || (its == ticket && peer.compareTo(node) < 0));
    }

    /** Returns the ticket of the announced message, or 0 if there is none. */
    public long ticket() {
        return isAnnounced() ? ticket : 0;
    }

    /** Withdraws the announcement. Call it after each attempt, whatever its outcome. */
    public void end() {
        announced = Optional.empty();
    }

    public boolean isAnnounced() {
        return announced.isPresent();
    }
}
