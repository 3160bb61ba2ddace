package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;

/** Finds the missing links and their detours from the connections to the other nodes' edges. Never blocks. */
public final class BrokenPeerLinkDetector implements TraefikReachabilityListener {
    private final TraefikReachabilityMonitor reachability;
    private final Runnable changed;
    private final Map<NodeName, PeerLinkState> states = new HashMap<>();
    private Map<NodeName, Other> others = Map.of();
    private volatile NodeLinkReport links;

    /**
     * Another node whose link is watched.
     *
     * @param edge the IP address and port of its edge
     * @param links its report of its own links; empty if its release reports none, and then it is no detour to other
     *     nodes
     * @param carries whether it takes the PROXY hop from this node, which makes it the better detour
     */
    public record Other(Endpoint edge, Optional<NodeLinkReport> links, boolean carries) {}

    /**
     * Restores which nodes an earlier process could not reach directly, and through which nodes it reached them.
     *
     * @param changed is run when {@link #links} has changed
     */
    public BrokenPeerLinkDetector(NodeLinkReport known, TraefikReachabilityMonitor reachability, Runnable changed) {
        this.links = known;
        this.reachability = reachability;
        this.changed = changed;
    }

    /** Returns which nodes are unreachable, or reached through a third node. */
    public NodeLinkReport links() {
        return links;
    }

    /** Watches the links to these nodes from now on. */
    public synchronized void follow(Map<NodeName, Other> peers) {
        // With only one other node there is no third one for a detour, so no link is watched.
        others = peers.size() > 1 ? peers : Map.of();
        states.keySet().retainAll(others.keySet());
        others.keySet().forEach(node -> states.putIfAbsent(node, PeerLinkState.of(node, links)));
        publish();
        reachability.connectTo(this, others.values().stream().map(Other::edge).collect(Collectors.toSet()));
    }

    @Override
    public synchronized Duration checked(Endpoint edge, TraefikReachability reachability) {
        PeerLinkProbeInterval interval = new PeerLinkProbeInterval(others.size());
        Duration pause = interval.usual();
        for (Map.Entry<NodeName, Other> other : others.entrySet()) {
            if (other.getValue().edge().equals(edge)) {
                PeerLinkState state =
                        advance(other.getKey(), reachability.connection().orElseThrow(), interval);
                pause = Collections.min(List.of(pause, state.pause(interval)));
            }
        }
        return pause;
    }

    private PeerLinkState advance(NodeName node, ConnectOutcome outcome, PeerLinkProbeInterval interval) {
        PeerLinkState before = Objects.requireNonNull(states.get(node));
        boolean needsRelays =
                outcome != ConnectOutcome.ACCEPTED || before.detour().isPresent();
        PeerLinkState after = before.after(outcome, needsRelays ? relays(node) : List.of(), interval);
        if (!after.equals(before)) {
            states.put(node, after);
            publish();
        }
        return after;
    }

    /** Returns the nodes that this node reaches directly and that reach the given one directly, the best first. */
    private List<NodeName> relays(NodeName to) {
        return others.entrySet().stream()
                .filter(relay -> !relay.getKey().equals(to) && links.reachesDirectly(relay.getKey()))
                .filter(relay -> relay.getValue()
                        .links()
                        .filter(report -> report.reachesDirectly(to))
                        .isPresent())
                .sorted(Comparator.comparing((Map.Entry<NodeName, Other> relay) ->
                                !relay.getValue().carries())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void publish() {
        Set<NodeName> unreached = new HashSet<>();
        Map<NodeName, NodeName> detours = new HashMap<>();
        states.forEach((node, state) -> {
            if (state.isUnreached()) {
                unreached.add(node);
            }
            state.detour().ifPresent(relay -> detours.put(node, relay));
        });
        NodeLinkReport next = new NodeLinkReport(unreached, detours);
        if (!next.equals(links)) {
            links = next;
            changed.run();
        }
    }
}
