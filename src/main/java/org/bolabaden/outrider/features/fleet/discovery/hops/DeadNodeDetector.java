package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachability;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityListener;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds out whether a silent node is dead, or only its Outrider has stopped. In the second case its proxies serve on,
 * so it stays the owner of its host names. A silent node is dead when two connections in a row to its Traefik have
 * failed. Thread-safe, and never blocks.
 */
final class DeadNodeDetector implements TraefikReachabilityListener {
    private final TraefikReachabilityMonitor reachability;
    private final InstantSource clock;
    private final Runnable changed;
    private final Map<NodeName, Silent> silent = new HashMap<>();
    private volatile Map<NodeName, Instant> dead;

    private record Silent(NodeLivenessProbeTarget target, SilentNodeProbeState liveness) {}

    /**
     * Starts with the dead nodes that an earlier process knew.
     *
     * @param changed is run when the set of dead nodes has changed
     */
    DeadNodeDetector(
            Map<NodeName, Instant> known,
            TraefikReachabilityMonitor reachability,
            InstantSource clock,
            Runnable changed) {
        this.dead = Map.copyOf(known);
        this.reachability = reachability;
        this.clock = clock;
        this.changed = changed;
    }

    /** Returns the dead nodes, each with the time at which it was last known to be alive. */
    Map<NodeName, Instant> all() {
        return dead;
    }

    /**
     * Marks the peers that answer as alive, and has the silent ones watched.
     *
     * @param targets the address to try for every other node of the fleet
     */
    synchronized void follow(PeerContact contact, Map<NodeName, NodeLivenessProbeTarget> targets) {
        silent.keySet().removeIf(node -> !contact.silent().containsKey(node) || !targets.containsKey(node));
        contact.silent().forEach((node, heard) -> {
            NodeLivenessProbeTarget target = targets.get(node);
            Silent known = silent.get(node);
            if (target != null) {
                silent.put(
                        node,
                        new Silent(target, known == null ? new SilentNodeProbeState(heard, 0) : known.liveness()));
            }
        });
        Map<NodeName, Instant> next = new HashMap<>(dead);
        next.keySet().retainAll(targets.keySet());
        next.keySet().removeAll(contact.heard());
        publish(next);
        reachability.connectTo(
                this,
                silent.values().stream().map(one -> one.target().address()).collect(Collectors.toSet()));
    }

    @Override
    public synchronized Duration checked(Endpoint edge, TraefikReachability state) {
        Map<NodeName, Instant> next = new HashMap<>(dead);
        Duration pause = SilentNodeProbeState.WHILE_CERTAIN;
        for (Map.Entry<NodeName, Silent> node : silent.entrySet()) {
            NodeLivenessProbeTarget target = node.getValue().target();
            if (!target.address().equals(edge)) {
                continue;
            }
            SilentNodeProbeState liveness =
                    node.getValue().liveness().after(state.connection().orElseThrow(), target, clock.instant());
            node.setValue(new Silent(target, liveness));
            if (liveness.isDead()) {
                next.putIfAbsent(node.getKey(), liveness.lastAlive());
            } else if (liveness.failures() == 0) {
                next.remove(node.getKey());
            }
            pause = Collections.min(List.of(pause, liveness.pause()));
        }
        publish(next);
        return pause;
    }

    private void publish(Map<NodeName, Instant> next) {
        if (!next.equals(dead)) {
            dead = Map.copyOf(next);
            changed.run();
        }
    }
}
