package org.bolabaden.outrider.report.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.fleet.peers.ReceiverReport;

/**
 * Keeps the nodes that share a receiver from sending at the same moment. Not thread-safe.
 *
 * <p>A node announces each message {@link #LEAD} before it sends, which is normally within {@code group_for}. If a peer with an earlier
 * name has announced one too, that peer goes first. So whichever node sends second has heard what the first has delivered. The wait for
 * a peer is bounded, and a node without such peers never waits.
 */
public final class SendingTurn {
    // Two polls of 2 s, one for the announcement and one for the result, and a second for the delivery.
    private static final Duration LEAD = Duration.ofSeconds(5);
    private static final int MOST_AHEAD = 3;

    private final String node;
    private Optional<Instant> announced = Optional.empty();

    public SendingTurn(String node) {
        this.node = node;
    }

    /**
     * Announces the next message if it is near, and returns true if it may go now.
     *
     * @param peers the reports on the same receiver, by the names of the peers that answer
     */
    public boolean take(Optional<Instant> due, Map<String, ReceiverReport> peers, Instant now) {
        if (due.isEmpty() || due.get().isAfter(now.plus(LEAD))) {
            end();
            return false;
        }
        Instant since = announced.filter(now::isAfter).orElse(now);
        announced = Optional.of(since);
        return !due.get().isAfter(now)
                && (peers.isEmpty() || !since.plus(waitAmong(peers)).isAfter(now));
    }

    private Duration waitAmong(Map<String, ReceiverReport> peers) {
        Collection<ReceiverReport> ahead = new TreeMap<>(peers).headMap(node).values();
        // The bounds differ, so that the nodes behind a peer that hangs do not all give up together.
        return ahead.stream().anyMatch(ReceiverReport::sending)
                ? LEAD.multipliedBy(2L + Math.min(ahead.size(), MOST_AHEAD))
                : LEAD;
    }

    /** Withdraws the announcement. Call it after each attempt, whatever its outcome. */
    public void end() {
        announced = Optional.empty();
    }

    public boolean isAnnounced() {
        return announced.isPresent();
    }
}
