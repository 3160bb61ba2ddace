package org.bolabaden.outrider.discovery;

import io.vertx.core.Vertx;
import java.io.IOException;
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
import java.util.stream.Stream;
import org.bolabaden.outrider.discovery.passthrough.PassThrough;
import org.bolabaden.outrider.discovery.passthrough.PassedName;
import org.bolabaden.outrider.discovery.passthrough.PassedOffers;
import org.bolabaden.outrider.discovery.ways.HopProof;
import org.bolabaden.outrider.discovery.ways.KnownHops;
import org.bolabaden.outrider.discovery.ways.LinkWatch;
import org.bolabaden.outrider.files.StateFile;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Heartbeat;
import org.bolabaden.outrider.observe.Worker;
import org.bolabaden.outrider.overview.Cause;
import org.bolabaden.outrider.overview.CauseSource;
import org.bolabaden.outrider.ownership.HeardClaims;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.PeerList;
import org.bolabaden.outrider.registry.Stage;
import org.bolabaden.outrider.traefik.TraefikPoller;

/**
 * Keeps the configuration that runs: the user's files, and a service for what any node's Traefik has from labels. Without
 * {@code discovery:} in watcher.yaml it is the files' own, and nothing here works.
 */
public final class DiscoveryStage implements Stage, CauseSource {
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration LONGEST_TURN = Duration.ofSeconds(60);

    private final Supplier<Configuration> files;
    private final InstantSource clock;
    private final KnownOffers disk;
    private final StateFile kept;
    private final EventSink events;
    private final TraefikPoller traefik;
    private final OwnOffers offers;
    private final HopProver prover;
    private final PassedNames passed;
    private final NodeAuthorities authorities = new NodeAuthorities();
    private final SharedChallenges challenges;
    private final DrainedContainers drained =
            new DrainedContainers(() -> running().registry());
    private final SilentNodes silent = new SilentNodes();
    private final MoveWatch moves = new MoveWatch();
    private final OwnerWatch owners;
    private final LastResult<DiscoveryStatus> status = new LastResult<>();
    private final Worker worker;
    private volatile Supplier<Map<NodeName, Optional<NodeOffers>>> heard = Map::of;
    private volatile Supplier<NodeContact> contact = () -> NodeContact.UNKNOWN;
    private volatile HeardClaims claims;
    private volatile Runnable changed = () -> {};
    private volatile Consumer<BackendId> check = backend -> {};
    private volatile Runnable news = () -> {};
    private volatile DiscoveredState merged;
    private volatile Optional<String> authoritiesFault = Optional.empty();
    private volatile EdgeCheckPace pace = new EdgeCheckPace(Map.of());
    private volatile Map<NodeName, NodeOffers> offersByNode;
    private volatile List<WatchedBackend> watched = List.of();
    private volatile Runnable watcher = () -> {};
    private final Vouching vouching = new Vouching();

    // Of the worker.
    private final LinkWatch links;
    private Map<NodeName, NodeOffers> written;
    private List<Object> claimsMadeOf = List.of();
    private final LastResult<HopChoices> latestChoices = new LastResult<>();
    private final LastResult<Set<NodeName>> peers = new LastResult<>();
    private final LastResult<Map<NodeName, LinkWatch.Other>> linked = new LastResult<>();
    private final LastResult<HopChoices> mergedChoices = new LastResult<>();
    private boolean working;
    private boolean awaiting = true;

    /**
     * Knows what an earlier process knew, and asks nobody yet.
     *
     * @param files what the user's files say, now
     * @param traefik reads this node's Traefik
     * @param visitors the loop on which the public is answered
     */
    public DiscoveryStage(
            Supplier<Configuration> files,
            TraefikPoller traefik,
            Path stateDirectory,
            Vertx visitors,
            EventSink events,
            InstantSource clock) {
        this.challenges = new SharedChallenges(visitors);
        this.files = files;
        this.events = events;
        this.clock = clock;
        this.disk = KnownOffers.in(stateDirectory);
        this.kept =
                new StateFile(events, "after a restart, services of nodes that are out of reach would not be known");
        this.written = read(events);
        Configuration now = files.get();
        NodeName self = now.registry().nameOf(now.settings().node());
        this.worker = new Worker(
                "discovery",
                LONGEST_TURN,
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
        this.owners = new OwnerWatch(stateDirectory, events, clock, worker::wake);
        this.offersByNode = owners.underPresentName(self, written);
        this.prover = new HopProver(files, () -> offersByNode, stateDirectory, worker::wake, events);
        this.offers = new OwnOffers(
                Optional.ofNullable(offersByNode.get(self)),
                () -> prover.known().resolved(),
                this::offered,
                clock);
        this.links = new LinkWatch(offers.links());
        this.traefik = traefik;
        PassedOffers told = Optional.ofNullable(offersByNode.get(self))
                .map(NodeOffers::passed)
                .orElse(PassedOffers.NONE);
        this.passed =
                new PassedNames(new PassThrough(stateDirectory, told, worker::wake, events, clock), this::offered);
        traefik.discoverWith(
                (config, version, edge, running, tlsChallenge) -> {
                    // First, so that no offer of this node lacks its TCP routers.
                    passed.take(config, edge, running, prover.known().resolved());
                    offers.take(config, version, edge, running, tlsChallenge);
                },
                api -> {
                    drained.look(api);
                    passed.through().ask(api);
                });
        this.merged = merge(now, known(now), Optional.empty());

        this.claims = RouteClaims.heard(now.settings(), now.registry(), merged.known(), clock.instant());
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

    /** To be called before the start: tells which of the other Outriders are heard. */
    public void watchNodes(Supplier<NodeContact> peers) {
        contact = peers;
    }

    /** What the nodes claim by Traefik's labels. The same object until that changes. */
    public HeardClaims claims() {
        return claims;
    }

    @Override
    public List<Cause> causes(Instant now) {
        return Stream.concat(owners.causes(merged, now).stream(), moves.causes(now).stream())
                .toList();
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
        DiscoveredState last = merged;
        return last.files().equals(now) ? last.running() : follow(now).running();
    }

    private synchronized DiscoveredState follow(Configuration now) {
        if (!merged.files().equals(now)) {
            merged = merge(now, known(now), Optional.of(merged));
        }
        return merged;
    }

    /** Without its copy of the authorities HAProxy would refuse its whole file, so there is no PROXY hop then. */
    private SharedServices.Known known(Configuration now) {
        NodeMoves moved = moves.follow(now, offersByNode, prover.known(), clock.instant());
        KnownHops hops = moved.hops();
        return new SharedServices.Known(
                moved.offers(),
                offers.seen().containers(),
                authoritiesFault.isEmpty() ? hops : hops.withoutKey(),
                authorities.text(now.settings()),
                MoveWatch.states(moved, owners.dead()));
    }

    private DiscoveredState merge(Configuration now, SharedServices.Known known, Optional<DiscoveredState> before) {
        DiscoveredState next = DiscoveredState.of(now, known, before, clock.instant());
        pace = EdgeCheckPace.of(
                next.shared().routes(),
                now.registry().discovery(),
                now.registry().nameOf(now.settings().node()));
        watched = WatchedBackend.all(next.shared(), known.containers());
        return next;
    }

    /** The containers for which no check is written. */
    public List<WatchedBackend> watched() {
        return watched;
    }

    /** Has that run whenever {@link #watched} may have changed; to be called before the start. */
    public void onWatched(Runnable told) {
        watcher = told;
    }

    /** The keys of this node's routes whose containers it vouches for to the others. */
    public Set<String> vouched() {
        return vouching.routes();
    }

    /** Tells the others at once. Never blocks. */
    public void vouch(Set<String> routes) {
        vouching.found(routes);
        news.run();
    }

    /** Vouches for no route of those hosts, whose requests this node's Traefik gives to another router. The peers then ask the names. */
    public void misrouted(Set<String> hosts) {
        if (vouching.misrouted(hosts)) {
            news.run();
        }
    }

    /** Something was heard from a peer. Never blocks; any thread. */
    public void heard() {
        worker.wake();
    }

    /**
     * Whether a node was not heard yet, nor by an earlier process, or its name is not resolved yet. A file made now would take its names
     * from visitors.
     */
    public boolean awaitsNodes() {
        Configuration now = files.get();
        if (now.settings().discovery().isEmpty()) {
            return false;
        }
        SharedServices.Known known = merged.known();
        Set<NodeName> answered = new HashSet<>(known.offers().keySet());
        heard.get().forEach((node, said) -> {
            if (said.isEmpty()) {
                answered.add(node);
            }
        });
        return !answered.containsAll(PeerList.of(now.settings(), now.registry()).keySet())
                || !known.hops()
                        .resolved()
                        .keySet()
                        .containsAll(PeerEdges.names(now.settings(), now.registry(), known.offers()));
    }

    /** What this node tells the others of its Traefik; empty: nothing. */
    public Optional<NodeOffers> own() {
        return files.get().settings().discovery().flatMap(wanted -> ownOffers());
    }

    private Optional<NodeOffers> ownOffers() {
        return offers.seen().offers().map(own -> own.with(passed.through().offers()));
    }

    /** What becomes of each name that is passed through, here or elsewhere. */
    public List<PassedName> passed() {
        return files.get().settings().discovery().isEmpty()
                ? List.of()
                : passed.through().names();
    }

    /** What each node said last of its Traefik, this one too. */
    public Map<NodeName, NodeOffers> told() {
        return offersByNode;
    }

    /** The node by way of which this node passes on requests for that one; empty: it sends them straight there. */
    public Optional<NodeName> detour(NodeName node) {
        return Optional.ofNullable(offers.links().detours().get(node));
    }

    /** What gets a request for {@code example.org/api} at this node; empty: no router takes it. */
    public Optional<RequestTaker> taker(String asked) {
        return new RequestRouters(merged, offers.seen().home(), AskedRequest.of(asked)).taker();
    }

    /** What an operator may see of it. */
    public DiscoveryStatus status() {
        if (files.get().settings().discovery().isEmpty()) {
            return DiscoveryStatus.OFF;
        }
        List<String> faults = Stream.of(
                        challenges.fault(),
                        prover.fault(),
                        authoritiesFault,
                        passed.through().fault())
                .flatMap(Optional::stream)
                .toList();
        DiscoveredState state = merged;
        List<AtHome> home = passed.home(offers.seen().home());
        Optional<String> fault = traefik.fault();
        Optional<EdgeAdvice> advice = offers.advice();
        return status.of(List.of(state, home, fault, advice, faults), () -> state.status(home, fault, advice, faults));
    }

    /** The least time between two checks of a healthy backend; empty: its own interval. Quick. */
    public Optional<Duration> pace(BackendId backend) {
        return Optional.ofNullable(pace.least().get(backend.service()));
    }

    private Duration turn() {
        Configuration now = files.get();
        if (now.settings().discovery().isPresent()) {
            offers.tell(links.look(linked.of(List.of(choices()), () -> choices().linked())));
            Map<NodeName, NodeOffers> latest = latest(now);
            if (!latest.equals(offersByNode)) {
                offersByNode = latest;
                prover.worker().wake();
            }
            offers.followNames();
            keepAuthorities(now.settings());
            // Before the file: Traefik asks for a certificate as soon as it has a name.
            shareChallenges(now.settings());
            owners.look(merged, contact.get());
            boolean other = followClaims(files.get());
            other |= remerge(files.get());
            watcher.run();
            // Before the other routers: these refuse what a wildcard would serve without a client certificate.
            passed.follow(now, choices());
            // The first files wait for the nodes, and only a new plan ends that wait.
            boolean lastAnswered = awaiting && !awaitsNodes();
            awaiting &= !lastAnswered;
            if (other || lastAnswered) {
                changed.run();
            }
            // After visitors have what is new: a disk may take its time.
            owners.tell(merged);
            if (!latest.equals(written) || kept.isBehind()) {
                written = latest;
                kept.write(() -> disk.write(latest));
            }
        } else {
            passed.through().withdraw(now.settings().templates());
        }
        return links.pause();
    }

    /** Returns true if a name has passed between Traefik's labels and Outrider's own, whose services come with the files. */
    private boolean followClaims(Configuration now) {
        SharedServices.Known known = known(now);
        List<Object> input = List.of(now, known);
        if (!input.equals(claimsMadeOf) || claims.claims().stream().anyMatch(claim -> !claim.runs())) {
            claimsMadeOf = input;
            HeardClaims next = RouteClaims.heard(now.settings(), now.registry(), known, clock.instant());
            claims = next.equals(claims) ? claims : next;
        }
        return !files.get().equals(now);
    }

    private HopChoices choices() {
        DiscoveredState state = merged;
        return mergedChoices.of(List.of(state), state::choices);
    }

    private void shareChallenges(NodeSettings settings) {
        offers.advice()
                .ifPresent(found -> own().ifPresent(own -> challenges.keep(
                        settings,
                        found.edge(),
                        own,
                        latestChoices
                                .of(
                                        List.of(files.get(), offersByNode, prover.known()),
                                        () -> HopChoices.of(
                                                settings, files.get().registry(), offersByNode, prover.known()))
                                .offers()
                                .values())));
    }

    private void keepAuthorities(NodeSettings settings) {
        try {
            if (prover.known().proofs().values().stream().anyMatch(HopProof::carries)) {
                NodeAuthorities.keepCopy(settings, authorities.text(settings));
            }
            authoritiesFault = Optional.empty();
        } catch (IOException failed) {
            authoritiesFault =
                    Optional.of("there is no PROXY hop, since HAProxy cannot be given the authorities of the nodes'"
                            + " certificates: " + failed.getMessage());
        }
    }

    /** Returns true if the running configuration has changed. */
    private synchronized boolean remerge(Configuration now) {
        DiscoveredState before = merged;
        SharedServices.Known known = known(now);
        if (before.isOf(now, known)) {
            return false;
        }
        merged = merge(now, known, Optional.of(before));
        RouteEvents.between(before.shared().routes(), merged.shared().routes()).forEach(events::emit);
        HopEvents.between(before.hops(), merged.hops()).forEach(events::emit);
        merged.movedSince(before).forEach(check);
        return !merged.running().equals(before.running());
    }

    /** Returns each node's latest offers, including those restored from disk. */
    private Map<NodeName, NodeOffers> latest(Configuration now) {
        Map<NodeName, NodeOffers> all = new TreeMap<>(offersByNode);
        all.keySet()
                .retainAll(peers.of(
                        List.of(now),
                        () -> PeerList.of(now.settings(), now.registry()).keySet()));
        heard.get()
                .forEach((node, said) -> silent.holding(node, said, Optional.ofNullable(all.get(node)), clock.instant())
                        .ifPresentOrElse(held -> all.put(node, held), () -> all.remove(node)));
        ownOffers()
                .ifPresent(held -> all.put(now.registry().nameOf(now.settings().node()), held));
        return all;
    }

    @Override
    public synchronized void configure(Configuration running) {
        if (!working && running.settings().discovery().isPresent()) {
            working = true;
            worker.start();
            prover.worker().start();
            passed.through().worker().start();
        }
    }

    @Override
    public Stream<Heartbeat> heartbeats() {
        return Stream.of(
                worker.heartbeat(),
                prover.worker().heartbeat(),
                passed.through().worker().heartbeat());
    }

    @Override
    public void close() {
        worker.close();
        links.close();
        prover.close();
        passed.through().close();
        challenges.close();
    }
}
