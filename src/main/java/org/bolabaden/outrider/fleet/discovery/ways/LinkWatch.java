package org.bolabaden.outrider.fleet.discovery.ways;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.observe.Cadence;

/** Connects to the other nodes' edges again and again, and finds the links that are missing. It never blocks. */
public final class LinkWatch implements AutoCloseable {
    private static final Duration USUALLY = Duration.ofSeconds(1);
    private static final Duration QUICKLY = Duration.ofMillis(500);
    // A test connection may start this much before it is due. Otherwise a slightly early call would put it off until
    // the next call.
    private static final Duration LEEWAY = Duration.ofMillis(50);
    // The usual limit of test connections a second. In a larger fleet each node is tested less often.
    private static final int NODES_A_SECOND = 10;

    private final Map<NodeName, Watched> watched = new TreeMap<>();
    private Links links;

    /**
     * Another node whose link is watched.
     *
     * @param edge the IP address and port of its edge
     * @param links its report of its own links; empty if its release reports none, and then it is no detour to other
     *     nodes
     * @param carries whether it takes the PROXY hop from this node, which makes it the better detour
     */
    public record Other(Endpoint edge, Optional<Links> links, boolean carries) {}

    private static final class Watched {
        final Deque<LinkKnock> open = new ArrayDeque<>();
        LinkState state;
        long knocked = System.nanoTime();

        Watched(LinkState state) {
            this.state = state;
        }
    }

    /** Restores which nodes an earlier process could not reach directly, and through which nodes it reached them. */
    public LinkWatch(Links known) {
        this.links = known;
    }

    /**
     * Collects the results of pending test connections, starts those that are due, and returns which nodes are
     * unreachable or reached through a third node.
     */
    public synchronized Links look(Map<NodeName, Other> others) {
        // With only one other node there is no third one for a detour, so no link is watched.
        Map<NodeName, Other> wanted = others.size() > 1 ? others : Map.of();
        Set.copyOf(watched.keySet()).stream()
                .filter(node -> !wanted.containsKey(node))
                .forEach(this::forget);
        wanted.forEach((node, other) -> {
            Watched one = watched.computeIfAbsent(node, first -> new Watched(LinkState.of(node, links)));
            collect(node, one, wanted);
            knock(one, other.edge(), Math.ceilDiv(wanted.size(), NODES_A_SECOND));
        });
        links = summary();
        return links;
    }

    /** Returns the time until the next call of {@link #look} is due. */
    public synchronized Duration pause() {
        return watched.values().stream().anyMatch(one -> one.state.isUnsettled()) ? QUICKLY : Cadence.pause(USUALLY);
    }

    private void collect(NodeName node, Watched one, Map<NodeName, Other> others) {
        while (!one.open.isEmpty()) {
            Optional<Boolean> connected = one.open.getFirst().outcome();
            if (connected.isEmpty()) {
                return;
            }
            one.open.removeFirst().close();
            boolean needsWays = !connected.get() || one.state.detour().isPresent();
            one.state = one.state.after(connected.get(), needsWays ? ways(node, others) : List.of());
        }
    }

    private List<NodeName> ways(NodeName to, Map<NodeName, Other> others) {
        return others.entrySet().stream()
                .filter(way -> !way.getKey().equals(to) && links.reachesDirectly(way.getKey()))
                .filter(way -> way.getValue()
                        .links()
                        .filter(said -> said.reachesDirectly(to))
                        .isPresent())
                .sorted(Comparator.comparing((Map.Entry<NodeName, Other> way) ->
                                !way.getValue().carries())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static void knock(Watched one, Endpoint edge, int slower) {
        Duration pause = (one.state.isUnsettled() ? QUICKLY : USUALLY).multipliedBy(slower);
        if (System.nanoTime() - one.knocked >= pause.minus(LEEWAY).toNanos()) {
            one.knocked = System.nanoTime();
            try {
                one.open.add(new LinkKnock(edge));
            } catch (IOException noSocket) {
                // Without a socket the link keeps its last state. The health checks report the lack of file
                // descriptors.
            }
        }
    }

    private Links summary() {
        Set<NodeName> unreached = new HashSet<>();
        Map<NodeName, NodeName> detours = new HashMap<>();
        watched.forEach((node, one) -> {
            if (one.state.isUnreached()) {
                unreached.add(node);
            }
            one.state.detour().ifPresent(way -> detours.put(node, way));
        });
        return new Links(unreached, detours);
    }

    private void forget(NodeName node) {
        Optional.ofNullable(watched.remove(node)).ifPresent(one -> one.open.forEach(LinkKnock::close));
    }

    @Override
    public synchronized void close() {
        Set.copyOf(watched.keySet()).forEach(this::forget);
    }
}
