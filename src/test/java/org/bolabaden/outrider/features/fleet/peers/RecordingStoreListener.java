package org.bolabaden.outrider.features.fleet.peers;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.LocalDrains;

/** Remembers what a carrier told. */
final class RecordingStoreListener implements PeerStoreClient.Listener {
    private final Map<NodeName, NodeReport> views = new ConcurrentHashMap<>();
    private final Map<NodeName, StoredPeerState> last = new ConcurrentHashMap<>();
    private final List<Optional<String>> reached = new CopyOnWriteArrayList<>();

    static NodeReport view(String node, String registry) {
        return new NodeReport(
                new NodeName(node),
                "1",
                registry,
                Instant.EPOCH,
                Optional.empty(),
                0,
                Map.of(),
                LocalDrains.NONE,
                Map.of(),
                Map.of());
    }

    @Override
    public void heard(Map<NodeName, StoredPeerState> words) {
        words.forEach((node, state) -> {
            last.put(node, state);
            if (state instanceof StoredPeerState.Changed changed) {
                views.put(node, changed.report());
            }
        });
    }

    @Override
    public void reached(Optional<String> fault) {
        reached.add(fault);
    }

    /** The version of the registry that the node says it serves; empty: nothing was heard of it. */
    String registry(String node) {
        NodeReport report = views.get(new NodeName(node));
        return report == null ? "" : report.registry();
    }

    boolean isAbsent(String node) {
        return last.get(new NodeName(node)) instanceof StoredPeerState.Absent;
    }

    boolean reaches() {
        return !reached.isEmpty() && reached.getLast().isEmpty();
    }

    List<String> faults() {
        List<String> faults = new ArrayList<>();
        reached.forEach(one -> one.ifPresent(faults::add));
        return faults;
    }
}
