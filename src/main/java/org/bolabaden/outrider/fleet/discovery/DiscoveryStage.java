package org.bolabaden.outrider.fleet.discovery;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.PeerList;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassThrough;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassedName;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassedOffers;
import org.bolabaden.outrider.fleet.discovery.ways.Links;
import org.bolabaden.outrider.fleet.ownership.HeardClaims;
import org.bolabaden.outrider.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseSource;
import org.bolabaden.outrider.support.observe.Cadence;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.Heartbeat;
import org.bolabaden.outrider.support.observe.LastResult;
import org.bolabaden.outrider.support.observe.Worker;

/**
 * Keeps the running configuration: the user's files, and a service for each route that any node's Traefik has from labels. Without
 * {@code discovery:} in watcher.yaml, the running configuration is that of the files, and this stage starts no thread.
 */
public final class DiscoveryStage implements Stage, CauseSource {
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration LONGEST_TURN = Duration.ofSeconds(60);

    private final Supplier<Configuration> files;
    private final InstantSource clock;
    private final TraefikPoller traefik;
    private final Worker worker;
    private final OwnerWatch owners;
    private final FleetOffers fleet;

    private final OwnOffers offers;
    private final FleetLinks links;
    private final PassedNames passed;
    private final SharedChallenges challenges;
    private final MergedConfiguration merged;
    private final AuthoritiesCopy authorities = new AuthoritiesCopy();
    private final MoveWatch moves = new MoveWatch();
    private final DrainedContainers drained =
            new DrainedContainers(() -> running().registry());
    private final LastResult<DiscoveryStatus> status = new LastResult<>();
    private final LastResult<Map<NodeName, LivenessTarget>> targets = new LastResult<>();
    private final LastResult<HopChoices> challengeChoices = new LastResult<>();

    private volatile Supplier<Map<NodeName, Optional<NodeOffers>>> peerOffers = Map::of;
    private volatile Supplier<NodeContact> contact = () -> NodeContact.UNKNOWN;
    private volatile Consumer<BackendId> checkSoon = backend -> {};
    private volatile Runnable configurationListener = () -> {};
    private volatile Runnable newsListener = () -> {};
    private volatile Runnable watchedListener = () -> {};
    private final Vouching vouching = new Vouching(() -> newsListener.run());

    private boolean started;
    private boolean awaitingNodes = true;

    /**
     * Restores what an earlier process knew. Asks neither Traefik nor a peer yet.
     *
     * @param files returns the configuration of the user's files
     * @param traefik reads this node's Traefik
     * @param visitors the event loop that answers public requests
     */
    public DiscoveryStage(
            Supplier<Configuration> files,
            TraefikPoller traefik,
            Path stateDirectory,
            Vertx visitors,
            EventSink events,
            InstantSource clock) {
        this.files = files;
        this.traefik = traefik;
        this.clock = clock;
        this.challenges = new SharedChallenges(visitors);
        Configuration now = files.get();
        NodeName self = now.registry().nameOf(now.settings().node());
        this.worker = new Worker(
                "discovery",
                LONGEST_TURN,
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
        this.owners = new OwnerWatch(stateDirectory, events, clock);
        this.fleet = new FleetOffers(stateDirectory, events, restored -> owners.underPresentName(self, restored));

        Optional<NodeOffers> restored = Optional.ofNullable(fleet.byNode().get(self));
        FleetLinks.Restored saved =
                new FleetLinks.Restored(restored.map(NodeOffers::links).orElse(Links.WHOLE), owners.savedDead());
        this.links = new FleetLinks(files, fleet::byNode, stateDirectory, saved, worker::wake, events, clock);
        this.offers = new OwnOffers(restored, () -> links.hops().resolved(), this::onOwnOffersChanged, clock);

        PassedOffers restoredNames = restored.map(NodeOffers::passed).orElse(PassedOffers.NONE);
        this.passed = new PassedNames(
                new PassThrough(stateDirectory, restoredNames, links.edges(), worker::wake, events, clock),
                this::onOwnOffersChanged);
        traefik.discoverWith(
                (config, version, edge, running, tlsChallenge) -> {
                    // Read the TCP routers before the HTTP routers, so that this node never publishes offers without
                    // its TCP routers.
                    passed.take(config, edge, running, links.hops().resolved());
                    offers.take(config, version, edge, running, tlsChallenge);
                },
                api -> {
                    drained.look(api);
                    passed.through().ask(api);
                });
        this.merged = new MergedConfiguration(files, this::known, events, clock);
    }

    /**
     * Connects this stage to the others. Call it before the start.
     *
     * @param peers returns the offers of each peer that answered; empty for a peer that answered without offers
     * @param follower is run after offers changed the running configuration, and may block
     * @param checker has a backend checked soon
     */
    public void connect(
            Supplier<Map<NodeName, Optional<NodeOffers>>> peers, Runnable follower, Consumer<BackendId> checker) {
        checkSoon = checker;
        peerOffers = peers;
        configurationListener = follower;
    }

    /** Sets the source that says which peers answer. Call it before the start. */
    public void watchNodes(Supplier<NodeContact> peers) {
        contact = peers;
    }

    /** Sets the source of the drained backends. Traefik is asked about those that are containers of this node. */
    public void watchDrained(Supplier<Set<BackendId>> backends) {
        drained.connect(backends);
    }

    /** Sets the listener that is run when this node has news for its peers. The listener must not block. */
    public void onNews(Runnable listener) {
        newsListener = listener;
    }

    /** Sets the listener that is run whenever {@link #watched} may have changed. Call it before the start. */
    public void onWatched(Runnable listener) {
        watchedListener = listener;
    }

    /** Tells this stage that a peer sent a report. Never blocks, and any thread may call it. */
    public void heard() {
        worker.wake();
    }

    /** Returns the running configuration. Blocks for a moment after the files changed. */
    public Configuration running() {
        return merged.running();
    }

    /**
     * Returns which hosts each node's containers ask to serve by their Traefik labels. It is the same object until that
     * changes.
     */
    public HeardClaims claims() {
        return merged.claims();
    }

    /** Returns the discovered backends for which the user wrote no check. */
    public List<WatchedBackend> watched() {
        return merged.watched();
    }

    /** Returns the least time between two checks of a healthy backend, or empty if its own interval holds. Never blocks. */
    public Optional<Duration> pace(BackendId backend) {
        return merged.pace(backend);
    }

    /** Returns the watcher of the connections to the other nodes. */
    public FleetLinks links() {
        return links;
    }

    public Vouching vouching() {
        return vouching;
    }

    /** Returns for each drained container of this node whether Traefik still sends it visitors. */
    public Map<BackendId, Boolean> drainedServing() {
        return drained.serving();
    }

    /** Returns this node's offers to its peers, or empty if discovery is off or Traefik was not read yet. */
    public Optional<NodeOffers> own() {
        return files.get().settings().discovery().flatMap(wanted -> ownOffers()).map(fleet::published);
    }

    /** Returns the latest offers of every node, this one included. */
    public Map<NodeName, NodeOffers> told() {
        return fleet.byNode();
    }

    /** Returns the state of each name that any node passes through. */
    public List<PassedName> passed() {
        return isOff() ? List.of() : passed.through().names();
    }

    /** Returns the node that relays this node's requests for the given one, or empty if they go there directly. */
    public Optional<NodeName> detour(NodeName node) {
        return Optional.ofNullable(offers.links().detours().get(node));
    }

    /** Returns what gets a request such as {@code example.org/api} at this node, or empty if no router takes it. */
    public Optional<RequestTaker> taker(String asked) {
        return new RequestRouters(merged.state(), offers.seen().home(), AskedRequest.of(asked)).taker();
    }

    /**
     * Returns true if neither this process nor an earlier one has heard a peer, or if a peer's name is not resolved yet. A file
     * that is rendered now would lack that peer's routes.
     */
    public boolean awaitsNodes() {
        Configuration now = files.get();
        if (now.settings().discovery().isEmpty()) {
            return false;
        }
        SharedServices.Known known = merged.state().known();
        Set<NodeName> answered = new HashSet<>(known.offers().keySet());
        peerOffers.get().forEach((node, offered) -> {
            if (offered.isEmpty()) {
                answered.add(node);
            }
        });
        return !answered.containsAll(PeerList.of(now.settings(), now.registry()).keySet())
                || !known.hops()
                        .resolved()
                        .keySet()
                        .containsAll(PeerEdges.names(now.settings(), now.registry(), known.offers()));
    }

    /** Returns what {@code outrider discovered} shows. */
    public DiscoveryStatus status() {
        if (isOff()) {
            return DiscoveryStatus.OFF;
        }
        List<String> faults = Stream.of(
                        challenges.fault(),
                        links.fault(),
                        authorities.fault(),
                        passed.through().fault())
                .flatMap(Optional::stream)
                .toList();
        DiscoveredState state = merged.state();
        List<LocalOnlyRouter> home = passed.home(offers.seen().home());
        Optional<String> fault = traefik.fault();
        Optional<EdgeAdvice> advice = offers.advice();
        return status.of(List.of(state, home, fault, advice, faults), () -> state.status(home, fault, advice, faults));
    }

    @Override
    public List<Cause> causes(Instant now) {
        return Stream.concat(owners.causes(merged.state(), now).stream(), moves.causes(now).stream())
                .toList();
    }

    private boolean isOff() {
        return files.get().settings().discovery().isEmpty();
    }

    private Optional<NodeOffers> ownOffers() {
        return offers.seen().offers().map(own -> own.with(passed.through().offers()));
    }

    private void onOwnOffersChanged() {
        newsListener.run();
        worker.wake();
    }

    /** Collects what discovery knows of the fleet, to be merged with the user's configuration. */
    private SharedServices.Known known(Configuration now) {
        NodeMoves moved = moves.follow(now, fleet.byNode(), links.hops(), clock.instant());
        return new SharedServices.Known(
                moved.offers(),
                offers.seen().containers(),
                authorities.usable(now.settings(), moved.hops()),
                authorities.text(now.settings()),
                MoveWatch.states(moved, links.dead()));
    }

    /** One round of the worker. Returns the pause until the next round. */
    private Duration turn() {
        Configuration now = files.get();
        if (now.settings().discovery().isPresent()) {
            gather(now);
            apply(now);
            // Saving comes last, so that a slow disk does not delay new routes.
            owners.tell(merged.state(), links.dead());
            fleet.save();
        } else {
            passed.through().withdraw(now.settings().templates());
        }
        return Cadence.pause(PACE);
    }

    private void gather(Configuration now) {
        DiscoveredState state = merged.state();
        links.follow(
                merged.choices(),
                contact.get(),
                targets.of(
                        List.of(state),
                        () -> LivenessTarget.ofPeers(
                                state.files(), state.choices().offers())));
        offers.tell(links.links());
        Optional<NodeOffers> told = own();
        if (fleet.update(now, peerOffers.get(), ownOffers(), links.dead(), clock.instant())) {
            links.worker().wake();
            if (!own().equals(told)) {
                newsListener.run();
            }
        }
        offers.followNames();
        authorities.update(now.settings(), links.hops());
        // Set up the relay for HTTP-01 challenges before writing the routers, because Traefik orders a certificate as
        // soon as a router names a host.
        shareChallenges(now.settings());
    }

    private void apply(Configuration now) {
        boolean changed = merged.updateClaims(files.get());
        changed |= merged.update(files.get(), checkSoon);
        watchedListener.run();
        // Write the pass-through TCP routers before the HTTP routers. Otherwise a wildcard HTTP router could briefly
        // serve a host without the client certificate that it demands.
        passed.follow(now, merged.choices());
        // The proxies' files are first rendered when no node is awaited any more. Only a new plan triggers that, so
        // notify the listener then even if the configuration is unchanged.
        boolean lastAnswered = awaitingNodes && !awaitsNodes();
        awaitingNodes &= !lastAnswered;
        if (changed || lastAnswered) {
            configurationListener.run();
        }
    }

    private void shareChallenges(NodeSettings settings) {
        offers.advice()
                .ifPresent(found -> own().ifPresent(own -> challenges.keep(
                        settings,
                        found.edge(),
                        own,
                        latestChoices(settings).offers().values())));
    }

    /**
     * Returns the hop to each node according to the latest offers, which the running configuration may not contain yet.
     */
    private HopChoices latestChoices(NodeSettings settings) {
        return challengeChoices.of(
                List.of(files.get(), fleet.byNode(), links.hops()),
                () -> HopChoices.of(settings, files.get().registry(), fleet.byNode(), links.hops()));
    }

    @Override
    public synchronized void configure(Configuration running) {
        if (!started && running.settings().discovery().isPresent()) {
            started = true;
            ownWorkers().forEach(Worker::start);
        }
    }

    @Override
    public Stream<Heartbeat> heartbeats() {
        return ownWorkers().map(Worker::heartbeat);
    }

    private Stream<Worker> ownWorkers() {
        return Stream.of(worker, links.worker(), passed.through().worker());
    }

    @Override
    public void close() {
        worker.close();
        links.close();

        passed.through().close();
        challenges.close();
    }
}
