package org.bolabaden.outrider.features.fleet.peers;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.NodeName;

/** The last call of each node that polls this one. Thread-safe. */
final class LastIncomingPolls {
    // Further callers that are not listed are not remembered.
    private static final int MAX = 1_000;

    private final Map<Key, Call> calls = new LinkedHashMap<>();

    private record Key(NodeName node, PeerAdmission admission) {}

    /**
     * A node's last call.
     *
     * @param node the caller's name in this node's list, or else its own
     * @param first since when it calls without a break
     */
    record Call(NodeName node, PeerRequestSender sender, PeerAdmission admission, Instant first, Instant last) {}

    /** Notes a call, and returns true if that node has not been calling. */
    synchronized boolean note(NodeName node, PeerRequestSender sender, PeerAdmission admission, Instant now) {
        Key key = new Key(node, admission);
        Call before = calls.get(key);
        if (before == null && calls.size() >= MAX && admission != PeerAdmission.LISTED) {
            return false;
        }
        calls.values()
                .removeIf(other ->
                        other.node().equals(node) && other.sender().source().equals(sender.source()));
        calls.put(key, new Call(node, sender, admission, before == null ? now : before.first(), now));
        return before == null;
    }

    /** Forgets the nodes that have not called for that long. */
    synchronized void expire(Duration silence, Instant now) {
        calls.values().removeIf(call -> Duration.between(call.last(), now).abs().compareTo(silence) > 0);
    }

    synchronized List<Call> all() {
        return List.copyOf(calls.values());
    }
}
