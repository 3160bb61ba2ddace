package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;

/**
 * Keeps sending requests to a node's old name and address after either has changed, until test connections show that
 * the new ones work. Immutable and pure.
 *
 * <p>Such a change reaches services.yaml on each node and the node's own watcher.yaml at different times. In between,
 * the node's edge does not match its entry, or its Outrider is not heard. A renamed node is recognised by its address.
 * Both its names are in HAProxy's file for a while, since Traefik's file names HAProxy's backends and the two files do
 * not change at once.
 *
 * @param reachabilities each node's last usable address and test results, under the name that the node had then
 * @param held for each node, since when requests have been kept on its old name or address
 * @param left since when a former name gets no requests
 * @param routesByNode the nodes' routes, with the edges that requests really go to
 * @param hops the results of the connection tests, including those for old names and addresses that are still in use
 * @param renamed the new name of each node that still gets requests under its former one
 */
public record NodeMoves(
        Map<NodeName, PeerTraefikReachability> reachabilities,
        Map<NodeName, Instant> held,
        Map<NodeName, Instant> left,
        Map<NodeName, NodeRoutes> routesByNode,
        HopProbeSnapshot hops,
        Map<NodeName, NodeName> renamed) {
    public static final NodeMoves NONE =
            new NodeMoves(Map.of(), Map.of(), Map.of(), Map.of(), HopProbeSnapshot.NOTHING, Map.of());

    /** A node's former address is used no longer than this, because it may be given to another machine. */
    static final Duration MAX_HOLD = Duration.ofMinutes(10);

    private static final Duration OVERLAP = Duration.ofMinutes(1);

    /** Returns true if no renaming or address change of a node is in progress, so that nothing here can expire. */
    public boolean isAtRest() {
        return held.isEmpty() && left.isEmpty();
    }

    /**
     * Returns the next state, after deciding for each peer whose name or address changed whether requests still go to
     * the old one.
     *
     * @param reported the last routes of each node, including this one
     * @param probes the results of the connection tests to the nodes' present addresses
     */
    public NodeMoves after(
            Configuration configured, Map<NodeName, NodeRoutes> reported, HopProbeSnapshot probes, Instant now) {
        Step step = new Step(configured, reported, probes, now);
        reachabilities.values().forEach(reachability -> {
            if (step.nodes.peers().containsKey(reachability.node())) {
                step.ofPeer(reachability);
            } else {
                step.successor(reachability).ifPresent(name -> step.ofRenamed(reachability, name));
            }
        });
        return new NodeMoves(
                step.nextReachabilities, step.nextHeld, step.nextLeft, step.nextRoutes, step.nextHops, step.names);
    }

    /** Returns the dead and the renamed nodes. A renamed node that is dead counts as dead under both its names. */
    public AbsentNodes states(Map<NodeName, Instant> dead) {
        Map<NodeName, Instant> all = new HashMap<>(dead);
        renamed.forEach((former, name) -> Optional.ofNullable(dead.get(name)).ifPresent(at -> all.put(former, at)));
        return new AbsentNodes(all, renamed);
    }

    private final class Step {
        private final Map<NodeName, PeerTraefikReachability> present = new TreeMap<>();
        private final Map<NodeName, PeerTraefikReachability> nextReachabilities = new TreeMap<>();
        private final Map<NodeName, Instant> nextHeld = new HashMap<>();
        private final Map<NodeName, Instant> nextLeft = new HashMap<>();
        private final Map<NodeName, NodeName> names = new HashMap<>();
        private final Map<NodeName, NodeRoutes> nextRoutes;
        private final NodeAddresses nodes;
        private final Instant now;
        private HopProbeSnapshot nextHops;

        Step(Configuration configured, Map<NodeName, NodeRoutes> reported, HopProbeSnapshot probes, Instant now) {
            HopChoices choices = HopChoices.of(configured.settings(), configured.registry(), reported, probes);
            this.nodes = choices.nodes();
            this.nextRoutes = new TreeMap<>(reported);
            this.nextHops = probes;
            this.now = now;
            choices.routesByNode()
                    .forEach((node, nodeRoutes) ->
                            present.put(node, PeerTraefikReachability.of(node, nodeRoutes, probes)));
            present.keySet().retainAll(nodes.peers().keySet());
            nextReachabilities.putAll(present);
        }

        void ofPeer(PeerTraefikReachability old) {
            NodeName node = old.node();
            Optional<PeerTraefikReachability> fresh = Optional.ofNullable(present.get(node));
            if (fresh.filter(old::leadsToTheSamePlaceAs).isPresent()) {
                nextReachabilities.put(node, fresh.get().orProvenAs(old));
            } else if (nextRoutes.containsKey(node)
                    && !old.results().isEmpty()
                    && fresh.filter(reachability -> reachability.canReplace(old))
                            .isEmpty()
                    && !isOver(held, node, MAX_HOLD)) {
                nextHeld.put(node, held.getOrDefault(node, now));
                keep(old, old.carrying(nextRoutes.getOrDefault(node, old.routes())));
            }
        }

        /**
         * Finds the new name of a renamed node: the peer that now has its address. A peer that was already known before
         * the renaming is a different node.
         */
        Optional<NodeName> successor(PeerTraefikReachability old) {
            Set<NodeName> earlier =
                    held.containsKey(old.node()) || left.containsKey(old.node()) ? Set.of() : reachabilities.keySet();
            return nodes.peers().entrySet().stream()
                    .filter(peer ->
                            !earlier.contains(peer.getKey()) && !Collections.disjoint(peer.getValue(), old.addresses()))
                    .map(Map.Entry::getKey)
                    .findFirst();
        }

        /**
         * Keeps a renamed node reachable under its former name. Until it reports under its new name, its last routes
         * stay valid, like those of any silent node.
         */
        void ofRenamed(PeerTraefikReachability old, NodeName name) {
            NodeName former = old.node();
            Optional<PeerTraefikReachability> fresh = Optional.ofNullable(present.get(name));
            boolean done = left.containsKey(former)
                    || fresh.filter(reachability -> reachability.canReplace(old) || isOver(held, former, MAX_HOLD))
                            .isPresent();
            if (!done) {
                nextHeld.put(former, held.getOrDefault(former, now));
                names.put(former, name);
                keep(
                        old,
                        old.carrying(fresh.map(PeerTraefikReachability::routes).orElse(old.routes())));
                nextRoutes.computeIfPresent(name, (_, nodeRoutes) -> nodeRoutes.withoutRoutes());
            } else if (!isOver(left, former, OVERLAP)) {
                nextLeft.put(former, left.getOrDefault(former, now));
                keep(old, old.routes().withoutRoutes());
            }
        }

        private void keep(PeerTraefikReachability old, NodeRoutes nodeRoutes) {
            nextReachabilities.put(
                    old.node(),
                    new PeerTraefikReachability(old.node(), nodeRoutes, old.addresses(), old.results(), old.through()));
            nextRoutes.put(old.node(), nodeRoutes);
            nextHops = old.in(nextHops);
        }

        private boolean isOver(Map<NodeName, Instant> since, NodeName node, Duration max) {
            return since.getOrDefault(node, now).plus(max).isBefore(now);
        }
    }
}
