package org.bolabaden.outrider.fleet.discovery;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.ownership.Refusal;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.LastResult;

/**
 * Reports when a name changes its owner or becomes a pool. It keeps the dead nodes and the
 * reported pools on disk.
 */
final class OwnerWatch {
    private final Path stateDirectory;
    private final EventSink events;
    private final InstantSource clock;
    private final StateFile kept;

    private volatile NewPools pools;

    // The fields below are used only by discovery's worker.

    private final LastResult<NodeName> lastTold = new LastResult<>();
    private OwnersFile written;
    private Optional<Set<String>> moved = Optional.empty();

    /**
     * Starts with the dead nodes and pools that an earlier process saved.
     */
    OwnerWatch(Path stateDirectory, EventSink events, InstantSource clock) {
        this.stateDirectory = stateDirectory;
        this.events = events;
        this.clock = clock;
        this.kept = new StateFile(events, "after a restart, the names of dead nodes would go back to them for a while");
        this.written = OwnersFile.read(stateDirectory);

        this.pools = new NewPools(written.pools());
    }

    /**
     * Returns the saved routes of all nodes, with this node's entry moved to its present name. Its routes thus keep
     * their age when it is renamed.
     */
    Map<NodeName, NodeOffers> underPresentName(NodeName self, Map<NodeName, NodeOffers> stored) {
        Map<NodeName, NodeOffers> offers = new TreeMap<>(stored);
        written.self().map(offers::remove).ifPresent(own -> offers.put(self, own));
        return offers;
    }

    /** Returns the dead nodes as they were last saved. */
    Map<NodeName, Instant> savedDead() {
        return written.dead();
    }

    /** Emits the events for new pools and moved names, and writes {@code owners.json} if it has changed. */
    void tell(DiscoveredState state, Map<NodeName, Instant> dead) {
        NodeName self = lastTold.of(List.of(state), () -> {
            List<SharedRoute> routes = state.shared().routes();
            pools.events(routes).forEach(events::emit);
            pools = pools.after(routes, clock.instant());
            reportMoves(state.shared().refused());
            return state.self();
        });
        OwnersFile next = new OwnersFile(Optional.of(self), dead, pools.told());
        if (!next.equals(written) || kept.isBehind()) {
            written = next;
            kept.write(() -> next.write(stateDirectory));
        }
    }

    /**
     * Emits {@code route_moved} for each host that has newly passed from a dead node to a living one. The first call
     * emits nothing, since the previous process has reported those hosts.
     */
    private void reportMoves(List<Refusal> refused) {
        Map<String, String> replaced = refused.stream()
                .filter(refusal -> refusal.kind() == Refusal.Kind.REPLACED)
                .collect(Collectors.toMap(refusal -> refusal.claim().host(), Refusal::reason, (first, _) -> first));
        moved.ifPresent(before -> replaced.forEach((host, reason) -> {
            if (!before.contains(host)) {
                events.emit(Event.warn("route_moved").service(host).reason(reason));
            }
        }));
        moved = Optional.of(replaced.keySet());
    }

    /** Returns the findings on owners and pools for {@code status}. Thread-safe. */
    List<Cause> causes(DiscoveredState state, Instant now) {
        return Stream.concat(
                        new OwnerCauses(state.self(), state, now).all(),
                        pools.note(state.shared().routes(), now).stream())
                .toList();
    }
}
