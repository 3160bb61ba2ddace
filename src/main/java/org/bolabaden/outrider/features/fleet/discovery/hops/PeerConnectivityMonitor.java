package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.BrokenPeerLinkDetector;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.jspecify.annotations.Nullable;

/**
 * What this node's own connections show of the other nodes: the results of the hop tests, the missing links, and the
 * dead nodes. No method blocks. Any thread may read the results, and one thread calls {@link #follow}.
 */
public final class PeerConnectivityMonitor implements AutoCloseable {
    private final TraefikReachabilityMonitor reachability;
    private final HopProber prober;
    private final BrokenPeerLinkDetector linkDetector;
    private final DeadNodeDetector deadDetector;
    private final Faults slow;

    private @Nullable HopChoices followed;

    /**
     * The missing links and the dead nodes that an earlier process knew.
     *
     * @param key the key of the hop in HAProxy's file, for a node whose state has none
     */
    public record Restored(NodeLinkReport links, Map<NodeName, Instant> dead, Optional<String> key) {}

    /**
     * Starts with what an earlier process knew, and opens no connection yet.
     *
     * @param routesByNode supplies the last routes of each node, including this one
     * @param changed is run when {@link #prober}, {@link #links} or {@link #deadDetector} has changed, and must not
     *     block
     */
    public PeerConnectivityMonitor(
            Supplier<Configuration> configured,
            Supplier<Map<NodeName, NodeRoutes>> routesByNode,
            Path stateDirectory,
            Restored restored,
            TraefikReachabilityMonitor reachability,
            Runnable changed,
            EventSink events,
            InstantSource clock) {
        this.reachability = reachability;
        this.slow = new Faults(events);
        this.prober =
                new HopProber(configured, routesByNode, stateDirectory, restored.key(), reachability, changed, events);
        this.linkDetector = new BrokenPeerLinkDetector(restored.links(), reachability, changed);
        this.deadDetector = new DeadNodeDetector(restored.dead(), reachability, clock, changed);
    }

    /** Returns the monitor whose results feed the links and the dead nodes. */
    public TraefikReachabilityMonitor reachability() {
        return reachability;
    }

    public HopProbeSnapshot hops() {
        return prober.snapshot();
    }

    public NodeLinkReport links() {
        return linkDetector.links();
    }

    /** Returns the dead nodes, each with the time at which it was last known to be alive. */
    public Map<NodeName, Instant> dead() {
        return deadDetector.all();
    }

    /**
     * Takes the present state of the fleet. Call it in each round.
     *
     * @param targets the address at which each other node shows that it is alive
     */
    public void follow(HopChoices choices, PeerContact contact, Map<NodeName, NodeLivenessProbeTarget> targets) {
        deadDetector.follow(contact, targets);
        if (!choices.equals(followed)) {
            prober.worker().wake();
            linkDetector.follow(new HopProbeTargets(choices).linked());
        }
        followed = choices;
        slow.set(reachability.rateLimiters().slow().stream()
                .map(node -> Fault.of(Event.warn("traefik_slow")
                        .backend(node)
                        .reason("Traefik on " + node
                                + " is slow to answer new connections, so Outrider probes it less often")))
                .toList());
    }

    /** Returns the thread of the hop tests, which the caller starts. */
    public PeriodicWorker worker() {
        return prober.worker();
    }

    @Override
    public void close() {

        prober.close();
    }
}
