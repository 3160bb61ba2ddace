package org.bolabaden.outrider.fleet.docker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.DiscoverySettings;
import org.bolabaden.outrider.config.registry.Node;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.PeerList;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.fleet.docker.NodeContainers.NotReached;
import org.bolabaden.outrider.fleet.ownership.HeardClaims;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseSource;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.Heartbeat;
import org.bolabaden.outrider.support.observe.Worker;
import org.bolabaden.outrider.support.process.SocketOwners;

/** Adds to the user's files the services that containers of any node publish by labels of Outrider's own. */
public final class ContainerStage implements Stage, CauseSource {
    private static final Duration PACE = Duration.ofSeconds(10);
    private static final Duration LONGEST_TURN = Duration.ofSeconds(60);

    private final Supplier<Configuration> files;
    private final Path stateDirectory;
    private final InstantSource clock;
    private final StateFile stateFile;
    private final DockerStage docker;
    private final Worker worker;
    private final EventSink events;
    private final Withheld withheld = new Withheld();
    private volatile Supplier<Map<NodeName, List<PublishedService>>> heard = Map::of;
    private volatile Runnable changed = () -> {};
    private volatile Supplier<HeardClaims> claims = () -> HeardClaims.NONE;
    private volatile HostContests contests = HostContests.of(List.of());
    private volatile Snapshot snapshot;
    private volatile Merged merged;
    private boolean working;

    /**
     * The services that the nodes' containers publish, and what this node's labels keep from being shared.
     *
     * @param withheld the host names and routers that this node does not share
     * @param nodes the nodes of services.yaml when this snapshot was taken, to recognise those renamed since
     */
    private record Snapshot(KnownContainers known, List<String> withheld, Map<NodeName, Node> nodes) {
        Map<NodeName, List<PublishedService>> services(Registry now) {
            return RenamedNodes.carry(known.services(), nodes, now.nodes());
        }
    }

    private record Merged(Configuration files, Snapshot snapshot, HeardClaims traefik, Configuration running) {
        boolean isOf(Configuration otherFiles, Snapshot otherSnapshot, HeardClaims otherClaims) {
            return snapshot.equals(otherSnapshot) && files.equals(otherFiles) && traefik.equals(otherClaims);
        }
    }

    /**
     * Starts with the containers that an earlier process knew, and does not ask Docker yet.
     *
     * @param files supplies the present configuration of the user's files
     */
    public ContainerStage(Supplier<Configuration> files, Path stateDirectory, EventSink events, InstantSource clock) {
        this.files = files;
        this.stateDirectory = stateDirectory;
        this.clock = clock;
        this.events = events;
        this.stateFile =
                new StateFile(events, "after a restart, services of containers of other nodes would not be known");
        this.worker = new Worker(
                "containers",
                LONGEST_TURN,
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
        this.docker = new DockerStage(this::heard, this::knownHere, events, clock);
        Configuration now = files.get();
        this.snapshot = new Snapshot(read(events), List.of(), now.registry().nodes());
        this.merged = new Merged(now, snapshot, HeardClaims.NONE, merge(now, snapshot, HeardClaims.NONE, now.at()));
    }

    private KnownContainers read(EventSink events) {
        try {
            return KnownContainers.read(stateDirectory);
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; services of containers are known once the nodes answer"));
            return KnownContainers.NONE;
        }
    }

    /**
     * Connects the stage; call this before the start.
     *
     * @param peers supplies the containers of the peers that were heard
     * @param follower is run after services came or went, and may be slow
     */
    public void connect(Supplier<Map<NodeName, List<PublishedService>>> peers, Runnable follower) {
        heard = peers;
        changed = follower;
    }

    /**
     * Sets the source of the host names that the nodes serve by Traefik's labels, with which {@code outrider.http}
     * labels may conflict. Call this before the start.
     */
    public void competeWith(Supplier<HeardClaims> traefik) {
        claims = traefik;
    }

    /**
     * Returns the user's configuration with the containers' services added. Blocks for a moment after either has
     * changed.
     */
    public Configuration running() {
        Configuration now = files.get();
        Merged last = merged;
        return last.isOf(now, snapshot, claims.get()) ? last.running() : follow(now);
    }

    private synchronized Configuration follow(Configuration now) {
        Snapshot latest = snapshot;
        HeardClaims traefik = claims.get();
        Merged last = merged;
        if (!last.isOf(now, latest, traefik)) {
            Configuration next = merge(now, latest, traefik, clock.instant());
            boolean same = last.files().equals(now) && last.running().registry().equals(next.registry());
            merged = new Merged(now, latest, traefik, same ? last.running() : next);
            worker.wake();
        }
        return merged.running();
    }

    private static Configuration merge(Configuration now, Snapshot latest, HeardClaims traefik, Instant at) {
        if (now.settings().discovery().isEmpty()) {
            return now;
        }
        Registry own = now.registry();
        NodeName self = own.nameOf(now.settings().node());
        Registry all = new ContainerServices(
                        Withheld.from(own, latest.withheld()),
                        self,
                        latest.known().ports())
                .with(latest.services(own), traefik);
        return all.equals(own) ? now : new Configuration(now.settings(), all, at);
    }

    @Override
    public List<Cause> causes(Instant now) {
        return contests.causes(now);
    }

    /** Wakes the stage because a peer or a container has changed. Thread-safe, and never blocks. */
    public void heard() {
        worker.wake();
    }

    /** Returns this node's published containers, for its report to the peers. */
    public List<PublishedService> own() {
        Configuration now = files.get();
        if (now.settings().discovery().flatMap(DiscoverySettings::docker).isEmpty()) {
            return List.of();
        }
        return docker.seen().map(NodeContainers::offers).orElseGet(this::knownHere);
    }

    private List<PublishedService> knownHere() {
        Configuration now = files.get();
        return snapshot.known()
                .services()
                .getOrDefault(now.registry().nameOf(now.settings().node()), List.of());
    }

    /** Returns the labels of Outrider's own that give no working service on this node, with the reasons. */
    public List<NotReached> notReached() {
        KnownContainers known = snapshot.known();
        return Stream.of(
                        docker.seen().stream().flatMap(seen -> seen.home().stream()),
                        new HeardContainers(heard.get()).refused().stream(),
                        ContainerContest.of(files.get().registry(), known.services(), claims.get()).refused().stream(),
                        known.services().values().stream()
                                .flatMap(List::stream)
                                .filter(service ->
                                        service.port() > 0 && !known.ports().contains(service.port()))
                                .map(
                                        service -> new NotReached(
                                                service.name(),
                                                "port " + service.port(),
                                                "another program listens there on this node, expected a port that is free on each")))
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    private Duration turn() {
        Configuration now = files.get();
        Map<NodeName, List<PublishedService>> all = snapshot.services(now.registry());
        all.putAll(new HeardContainers(heard.get()).understood());
        all.keySet().retainAll(PeerList.of(now.settings(), now.registry()).keySet());
        all.put(now.registry().nameOf(now.settings().node()), own());
        all.values().removeIf(List::isEmpty);
        Snapshot latest = new Snapshot(
                new KnownContainers(all, ports(all)),
                withheld.with(docker.seen().map(NodeContainers::withheld).orElse(Set.of()), clock.instant()),
                now.registry().nodes());
        if (!latest.equals(snapshot) || stateFile.isBehind()) {
            snapshot = latest;
            stateFile.write(() -> latest.known().write(stateDirectory));
            changed.run();
        }
        HostContests next = HostContests.of(
                ContainerContest.of(now.registry(), all, claims.get()).contested());
        next.since(contests).forEach(events::emit);
        contests = next;
        return PACE;
    }

    /**
     * Returns the ports that HAProxy may bind: those that were free when they were first wanted. One port that is taken
     * would keep HAProxy from loading its whole file.
     */
    private Set<Integer> ports(Map<NodeName, List<PublishedService>> services) {
        Set<Integer> before = snapshot.known().ports();
        Set<Integer> wanted = new HashSet<>();
        services.values().forEach(list -> list.forEach(service -> wanted.add(service.port())));
        wanted.remove(0);
        Set<Integer> ports = new HashSet<>();
        for (int port : new ArrayList<>(wanted)) {
            if (before.contains(port) || isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try {
            return !SocketOwners.read(port).isListening();
        } catch (IOException untold) {
            return true;
        }
    }

    /** Does nothing: the worker starts in {@link #configure}, once discovery is on. */
    @Override
    public void start() {}

    @Override
    public synchronized void configure(Configuration running) {
        docker.configure(running);
        if (!working && running.settings().discovery().isPresent()) {
            working = true;
            worker.start();
        }
    }

    @Override
    public Stream<Heartbeat> heartbeats() {
        return Stream.concat(docker.heartbeats(), Stream.of(worker.heartbeat()));
    }

    @Override
    public void close() {
        docker.close();
        worker.close();
    }
}
