package org.bolabaden.outrider.discovery;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.files.StateFile;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.overview.Cause;
import org.bolabaden.outrider.ownership.Refusal;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.PeerList;

/** Finds the dead nodes, tells when a name changes its owner or becomes a pool, and keeps both on the disk. */
final class OwnerWatch {
    private final Path stateDirectory;
    private final EventSink events;
    private final InstantSource clock;
    private final StateFile kept;
    private final DeadNodes dead;
    private volatile NewPools pools;

    // Of discovery's worker.
    private final LastResult<Map<NodeName, DeadNodes.Sign>> lastSigns = new LastResult<>();
    private OwnersFile written;
    private Optional<Set<String>> moved = Optional.empty();

    /**
     * Knows what an earlier process knew.
     *
     * @param changed is run when a node is found dead, or alive again
     */
    OwnerWatch(Path stateDirectory, EventSink events, InstantSource clock, Runnable changed) {
        this.stateDirectory = stateDirectory;
        this.events = events;
        this.clock = clock;
        this.kept = new StateFile(events, "after a restart, the names of dead nodes would go back to them for a while");
        this.written = OwnersFile.read(stateDirectory);
        this.dead = new DeadNodes(written.dead(), clock, changed);
        this.pools = new NewPools(written.pools());
    }

    /** The words from the disk. If this node has been renamed since, its own routes keep their age. */
    Map<NodeName, NodeOffers> underPresentName(NodeName self, Map<NodeName, NodeOffers> stored) {
        Map<NodeName, NodeOffers> words = new TreeMap<>(stored);
        written.self().map(words::remove).ifPresent(own -> words.put(self, own));
        return words;
    }

    Map<NodeName, Instant> dead() {
        return dead.all();
    }

    /** Looks for signs of life of the silent nodes. Never blocks. */
    void look(DiscoveredState state, NodeContact contact) {
        dead.look(
                contact,
                lastSigns.of(
                        List.of(state),
                        () -> signs(state.files(), state.choices().offers())));
    }

    /** An edge that is not the node's own is not asked. */
    private static Map<NodeName, DeadNodes.Sign> signs(Configuration files, Map<NodeName, NodeOffers> accepted) {
        Map<NodeName, DeadNodes.Sign> signs = new HashMap<>();
        PeerList.of(files.settings(), files.registry())
                .forEach((node, url) -> signs.put(
                        node,
                        Optional.ofNullable(accepted.get(node))
                                .map(said -> new DeadNodes.Sign(Endpoint.of(said.edge()), false))
                                .orElseGet(() -> new DeadNodes.Sign(Endpoint.of(url), true))));
        return signs;
    }

    /** Tells what is new in that state, and writes the file if it has to. */
    void tell(DiscoveredState state) {
        List<SharedRoute> routes = state.shared().routes();
        pools.events(routes).forEach(events::emit);
        pools = pools.after(routes, clock.instant());
        tellMoves(state.shared().refused());
        OwnersFile next = new OwnersFile(Optional.of(state.self()), dead.all(), pools.told());
        if (!next.equals(written) || kept.isBehind()) {
            written = next;
            kept.write(() -> next.write(stateDirectory));
        }
    }

    /** What had moved before this process began was told then. */
    private void tellMoves(List<Refusal> refused) {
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

    /** For {@code status}; any thread. */
    List<Cause> causes(DiscoveredState state, Instant now) {
        return Stream.concat(
                        new OwnerCauses(state.self(), state, now).all(),
                        pools.note(state.shared().routes(), now).stream())
                .toList();
    }
}
