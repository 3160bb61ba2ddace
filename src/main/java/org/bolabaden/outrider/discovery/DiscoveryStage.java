package org.bolabaden.outrider.discovery;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.files.StateFile;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Heartbeat;
import org.bolabaden.outrider.observe.MetricsWriter;
import org.bolabaden.outrider.observe.Worker;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.PeerList;
import org.bolabaden.outrider.registry.ServiceName;
import org.bolabaden.outrider.registry.Stage;

/**
 * Keeps the configuration that runs: the user's files, and a service for what any node's Traefik has from labels. Without
 * {@code discovery:} in watcher.yaml it is the files' own, and nothing here works.
 */
public final class DiscoveryStage implements Stage {
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration LONGEST_TURN = Duration.ofSeconds(60);

    private final Supplier<Configuration> files;
    private final InstantSource clock;
    private final KnownOffers disk;
    private final StateFile kept;
    private final EventSink events;
    private final TraefikWatch traefik;
    private final OwnOffers offers;
    private final SharedChallenges challenges;
    private final DrainedContainers drained =
            new DrainedContainers(() -> running().registry());
    private final SilentNodes silent = new SilentNodes();
    private final Worker worker;
    private volatile Supplier<Map<NodeName, Optional<NodeOffers>>> heard = Map::of;
    private volatile Runnable changed = () -> {};
    private volatile Consumer<BackendId> check = backend -> {};
    private volatile Runnable news = () -> {};
    private volatile Merged merged;
    private volatile EdgeCheckPace pace = new EdgeCheckPace(Map.of());
    private volatile Map<NodeName, NodeOffers> words;
    // Of the worker.
    private Map<NodeName, NodeOffers> written;
    private boolean working;

    /**
     * What runs.
     *
     * @param files what it was made of
     * @param words likewise
     * @param containers likewise
     * @param routes what came to that from labels
     */
    private record Merged(
            Configuration files,
            Map<NodeName, NodeOffers> words,
            Map<String, URI> containers,
            Configuration running,
            List<SharedRoute> routes) {
        /** Whether the same comes of the same. Only what is gone changes by time alone: it is forgotten. */
        boolean isOf(Configuration now, Map<NodeName, NodeOffers> latest, Map<String, URI> own) {
            return files.equals(now)
                    && words.equals(latest)
                    && containers.equals(own)
                    && routes.stream().noneMatch(SharedRoute::isGone);
        }
    }

    /**
     * Knows what an earlier process knew, and asks nobody yet.
     *
     * @param files what the user's files say, now
     * @param visitors the loop on which the public is answered
     */
    public DiscoveryStage(
            Supplier<Configuration> files, Path stateDirectory, Vertx visitors, EventSink events, InstantSource clock) {
        this.challenges = new SharedChallenges(visitors);
        this.files = files;
        this.events = events;
        this.clock = clock;
        this.disk = KnownOffers.in(stateDirectory);
        this.kept =
                new StateFile(events, "after a restart, services of nodes that are out of reach would not be known");
        this.words = read(events);
        this.written = words;
        Configuration now = files.get();
        NodeName self = now.registry().nameOf(now.settings().node());
        this.worker = new Worker(
                "discovery",
                LONGEST_TURN,
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
        this.offers = new OwnOffers(Optional.ofNullable(words.get(self)), this::offered, clock);
        this.traefik = new TraefikWatch(files, offers, drained::look, events);
        this.merged = merge(now, Optional.empty());
    }

    private Map<NodeName, NodeOffers> read(EventSink events) {
        try {
            return disk.read();
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; services of labels are known once the nodes answer"));
            return Map.of();
        }
    }

    /**
     * To be called before the start.
     *
     * @param peers what those say of their Traefiks that were heard; empty: one that does not tell
     * @param follower is run after the running configuration changed because of them, and may take its time
     * @param checker has a backend checked soon
     */
    public void connect(
            Supplier<Map<NodeName, Optional<NodeOffers>>> peers, Runnable follower, Consumer<BackendId> checker) {
        check = checker;
        heard = peers;
        changed = follower;
    }

    /** Has Traefik asked about these, as far as they are containers of this node. */
    public void watchDrained(Supplier<Set<BackendId>> backends) {
        drained.connect(backends);
    }

    /** Of each of them, whether it still gets visitors. */
    public Map<BackendId, Boolean> drainedServing() {
        return drained.serving();
    }

    /** Has that run as soon as this node has something else to tell the others; on a thread that it must not hold. */
    public void onNews(Runnable told) {
        news = told;
    }

    private void offered() {
        news.run();
        worker.wake();
    }

    /** What runs now. Blocks for a moment after the files changed. */
    public Configuration running() {
        Configuration now = files.get();
        Merged last = merged;
        return last.files().equals(now) ? last.running() : follow(now).running();
    }

    private synchronized Merged follow(Configuration now) {
        if (!merged.files().equals(now)) {
            merged = merge(now, Optional.of(merged));
        }
        return merged;
    }

    private Merged merge(Configuration now, Optional<Merged> before) {
        Map<NodeName, NodeOffers> latest = words;
        Map<String, URI> containers = offers.seen().containers();
        SharedServices shared = SharedServices.of(now.settings(), now.registry(), latest, containers, clock.instant());
        pace = EdgeCheckPace.of(
                shared.routes(),
                now.registry().discovery(),
                now.registry().nameOf(now.settings().node()));
        if (shared.routes().isEmpty()) {
            return new Merged(now, latest, containers, now, List.of());
        }
        Optional<Configuration> same = before.filter(last -> last.files().equals(now))
                .map(Merged::running)
                .filter(last -> last.registry().equals(shared.registry()));
        Instant at = before.isEmpty() ? now.at() : clock.instant();
        return new Merged(
                now,
                latest,
                containers,
                same.orElseGet(() -> new Configuration(now.settings(), shared.registry(), at)),
                shared.routes());
    }

    /** Something was heard from a peer. Never blocks; any thread. */
    public void heard() {
        worker.wake();
    }

    /** Whether a node was not heard yet, nor by an earlier process: a file made now would take its names from visitors. */
    public boolean awaitsNodes() {
        Configuration now = files.get();
        Set<NodeName> known = new HashSet<>(merged.words().keySet());
        heard.get().forEach((node, said) -> {
            if (said.isEmpty()) {
                known.add(node);
            }
        });
        return now.settings().discovery().isPresent()
                && !known.containsAll(
                        PeerList.of(now.settings(), now.registry()).keySet());
    }

    /** What this node tells the others of its Traefik; empty: nothing. */
    public Optional<NodeOffers> own() {
        return files.get()
                .settings()
                .discovery()
                .flatMap(wanted -> offers.seen().offers());
    }

    /** What each node said last of its Traefik, this one too. */
    public Map<NodeName, NodeOffers> told() {
        return words;
    }

    /** What an operator may see of it. */
    public DiscoveryStatus status() {
        if (files.get().settings().discovery().isEmpty()) {
            return DiscoveryStatus.OFF;
        }
        Map<NodeName, Integer> offered = new TreeMap<>();
        words.forEach((node, word) -> offered.put(node, (int)
                word.routes().stream().filter(route -> route.gone().isEmpty()).count()));
        List<String> advice = Stream.concat(
                        offers.advice().stream()
                                .flatMap(found -> found.lines(NodeAddresses.of(files.get()), words).stream()),
                        challenges.fault().stream())
                .toList();
        return new DiscoveryStatus(true, offers.seen().home(), traefik.fault(), offered, advice);
    }

    /** Why this node's Traefik is held for dead; empty: it answers, or is not asked. */
    public Optional<String> traefikSilence() {
        return files.get().settings().discovery().flatMap(any -> traefik.silence());
    }

    /** The least time between two checks of a healthy backend; empty: its own interval. Quick. */
    public Optional<Duration> pace(BackendId backend) {
        return Optional.ofNullable(pace.least().get(backend.service()));
    }

    /** For Prometheus. */
    public MetricsWriter.Source metrics() {
        return new DiscoveryMetrics(this::status);
    }

    private Duration turn() {
        Configuration now = files.get();
        if (now.settings().discovery().isPresent()) {
            Map<NodeName, NodeOffers> latest = latest(now);
            words = latest;
            // First: Traefik asks for a certificate as soon as it has a name.
            shareChallenges(now.settings());
            if (remerge(now)) {
                changed.run();
            }
            // After visitors have what is new: a disk may take its time.
            if (!latest.equals(written) || kept.isBehind()) {
                written = latest;
                kept.write(() -> disk.write(latest));
            }
        }
        return PACE;
    }

    private void shareChallenges(NodeSettings settings) {
        offers.advice()
                .ifPresent(found ->
                        own().ifPresent(word -> challenges.keep(settings, found.edge(), word, words.values())));
    }

    private synchronized boolean remerge(Configuration now) {
        Merged before = merged;
        if (before.isOf(now, words, offers.seen().containers())) {
            return false;
        }
        merged = merge(now, Optional.of(before));
        RouteEvents.between(before.routes(), merged.routes()).forEach(events::emit);
        checkMoved(before, merged);
        return !merged.running().equals(before.running());
    }

    /** Where containers of a known name came or went, its next check may be far off. */
    private void checkMoved(Merged before, Merged now) {
        Map<ServiceName, SharedRoute> known =
                before.routes().stream().collect(Collectors.toMap(SharedRoute::name, route -> route));
        now.routes().stream()
                .filter(route ->
                        !known.getOrDefault(route.name(), route).owners().equals(route.owners()))
                .flatMap(route -> before.running().registry().service(route.name()).stream())
                .flatMap(service -> service.backends().stream())
                .map(Backend::id)
                .forEach(check);
    }

    /** Of each node of the fleet what it said last, be it to an earlier process. */
    private Map<NodeName, NodeOffers> latest(Configuration now) {
        Map<NodeName, NodeOffers> all = new TreeMap<>(words);
        all.keySet().retainAll(PeerList.of(now.settings(), now.registry()).keySet());
        heard.get()
                .forEach((node, said) -> silent.holding(node, said, Optional.ofNullable(all.get(node)), clock.instant())
                        .ifPresentOrElse(word -> all.put(node, word), () -> all.remove(node)));
        offers.seen()
                .offers()
                .ifPresent(word -> all.put(now.registry().nameOf(now.settings().node()), word));
        return all;
    }

    @Override
    public synchronized void configure(Configuration running) {
        if (!working && running.settings().discovery().isPresent()) {
            working = true;
            traefik.start();
            worker.start();
        }
    }

    @Override
    public Stream<Heartbeat> heartbeats() {
        return Stream.of(worker.heartbeat(), traefik.heartbeat());
    }

    @Override
    public void close() {
        traefik.close();
        worker.close();
        challenges.close();
    }
}
