package org.bolabaden.outrider.fleet.discovery;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.ways.KnownHops;
import org.bolabaden.outrider.fleet.discovery.ways.LinkWatch;
import org.bolabaden.outrider.fleet.discovery.ways.Links;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.LastResult;
import org.bolabaden.outrider.support.observe.Worker;

/**
 * What this node's own connections show of the other nodes: the results of the hop tests, the missing links, and the
 * dead nodes. No method blocks. Any thread may read the results, and one thread calls {@link #follow}.
 */
public final class FleetLinks implements AutoCloseable {
    private final HopProver hops;
    private final LinkWatch watch;
    private final DeadNodes dead;
    private final Runnable changed;
    private final LastResult<Map<NodeName, LinkWatch.Other>> peers = new LastResult<>();
    private volatile Links links;

    /** The missing links and the dead nodes that an earlier process knew. */
    record Restored(Links links, Map<NodeName, Instant> dead) {}

    /**
     * Starts with what an earlier process knew, and opens no connection yet.
     *
     * @param offers supplies the last offers of each node, including this one
     * @param changed is run when {@link #hops}, {@link #links} or {@link #dead} has changed, and must not block
     */
    FleetLinks(
            Supplier<Configuration> files,
            Supplier<Map<NodeName, NodeOffers>> offers,
            Path stateDirectory,
            Restored restored,
            Runnable changed,
            EventSink events,
            InstantSource clock) {
        this.hops = new HopProver(files, offers, stateDirectory, changed, events);
        this.watch = new LinkWatch(restored.links());
        this.dead = new DeadNodes(restored.dead(), clock, changed);
        this.links = restored.links();
        this.changed = changed;
    }

    KnownHops hops() {
        return hops.known();
    }

    Links links() {
        return links;
    }

    /** Returns the dead nodes, each with the time at which it was last known to be alive. */
    Map<NodeName, Instant> dead() {
        return dead.all();
    }

    /**
     * Takes the present state of the fleet. Call it in each round, and again within {@link #pause}.
     *
     * @param targets the address at which each other node shows that it is alive
     */
    void follow(HopChoices fleet, NodeContact contact, Map<NodeName, LivenessTarget> targets) {
        dead.look(contact, targets);
        Links next = watch.look(peers.of(List.of(fleet), () -> {
            hops.worker().wake();
            return fleet.linked();
        }));
        if (!next.equals(links)) {
            links = next;
            changed.run();
        }
    }

    /** Returns the time until the next call of {@link #follow} is due. */
    Duration pause() {
        return watch.pause();
    }

    /** Returns why the file of the routers for the other nodes' hop tests cannot be updated. */
    Optional<String> fault() {
        return hops.fault();
    }

    /** Returns the thread of the hop tests, which the caller starts. */
    Worker worker() {
        return hops.worker();
    }

    @Override
    public void close() {
        watch.close();
        hops.close();
    }
}
