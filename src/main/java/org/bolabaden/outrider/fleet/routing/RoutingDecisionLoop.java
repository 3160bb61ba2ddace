package org.bolabaden.outrider.fleet.routing;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.PeerList;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.routes.HopSecret;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.fleet.discovery.hops.NodeLivenessProbeTarget;
import org.bolabaden.outrider.fleet.discovery.hops.PeerConnectivityMonitor;
import org.bolabaden.outrider.fleet.discovery.hops.PeerContact;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.ContainerConditions;
import org.bolabaden.outrider.fleet.docker.DockerContainerWatcher;
import org.bolabaden.outrider.fleet.docker.DockerFilter;
import org.bolabaden.outrider.fleet.holders.StoredHolders;
import org.bolabaden.outrider.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.fleet.routing.reports.LatestPeerReports;
import org.bolabaden.outrider.fleet.routing.reports.PendingLongPolls;
import org.bolabaden.outrider.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.fleet.traefik.RouterWriter;
import org.bolabaden.outrider.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.health.drain.Drains;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.observe.TimerCoalescer;

/**
 * Keeps the running configuration. Its one thread collects the {@link FleetRoutingInput}, has
 * {@link FleetRoutingCalculator} decide, and hands the decision on. Other stages read it through the
 * {@link CurrentRoutingQueries}. Without {@code discovery:} in watcher.yaml, the running configuration is that of the
 * files, and this stage starts no thread.
 */
public final class RoutingDecisionLoop implements Stage, DiagnosticsProvider {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration DURING_A_HANDOVER = Duration.ofMillis(100);
    private static final Duration MAX_ITERATION = Duration.ofSeconds(60);

    private final Inputs inputs;
    private final Listeners listeners;
    private final EventSink events;
    private final Faults faults;
    private final InstantSource clock;
    private final RoutingStateStore store;
    private final FleetRoutingInputSources sources;
    private final PeriodicWorker worker;
    private final Object deciding = new Object();
    private final CurrentRoutingQueries view;
    private final PendingLongPolls waiters = new PendingLongPolls();
    private final RoutesReportedHealthyToPeers healthyRoutes = new RoutesReportedHealthyToPeers(waiters::releaseAll);

    private final ObservableValue<RoutingDecision> routing;
    private final BootConfirmation boot = new BootConfirmation();
    private volatile Optional<DockerFilterUpdater> filter = Optional.empty();
    private final Set<PeriodicWorker> started = new HashSet<>();

    // Only the stage's thread uses this field.
    private RoutingDecision handedOn;

    /**
     * What the stage reads and uses of the other stages.
     *
     * @param configured supplies the configuration of the user's files
     * @param askPeers has the peers asked before the stages start
     * @param contact supplies which peers answer
     * @param checked gives the state of a decision's copies; it is not called for the first decision
     * @param caCopyFault supplies why HAProxy's copy of {@code discovery.ca_file} cannot be written
     * @param routers takes Outrider's own router to Traefik's API
     * @param snapshots takes each reading of Traefik before this stage does
     * @param engine checks the nodes' edges; it is not called before the stage has started
     * @param clients the event loop that answers public requests
     */
    public record Inputs(
            Supplier<Configuration> configured,
            Supplier<LatestPeerReports> peers,
            Runnable askPeers,
            Supplier<PeerContact> contact,
            Supplier<Drains> drains,
            Function<RoutingDecision, Map<TurnEligibility.Of, TurnEligibility>> checked,
            Supplier<Optional<String>> caCopyFault,
            RouterWriter routers,
            TraefikPoller.PlannerListener snapshots,
            Supplier<ProbeEngine> engine,
            Path stateDirectory,
            Vertx clients) {}

    /**
     * Who is told of a decision, on the stage's thread. None is called before the stage has started.
     *
     * @param planner is run when the running configuration or the {@link PlannedRouting} has changed, and may block
     * @param peers is run when this node's report has changed
     * @param watch is run whenever {@link RoutingDecisionLoop#watched} may have changed
     * @param checker has a backend checked soon
     */
    public record Listeners(Runnable planner, Runnable peers, Runnable watch, Consumer<BackendId> checker) {}

    /** Makes the first decision from what an earlier process knew. Asks neither Traefik nor Docker yet, and the peers only after a boot. */
    public RoutingDecisionLoop(Inputs inputs, Listeners listeners, EventSink events, InstantSource clock) {
        this.inputs = inputs;
        this.listeners = listeners;
        this.events = events;
        this.faults = new Faults(events);
        this.clock = clock;
        this.worker = new PeriodicWorker(
                "discovery",
                MAX_ITERATION,
                INTERVAL,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
        this.store = new RoutingStateStore(inputs.stateDirectory(), events);
        boot.begin(store.last().holders(), inputs);
        this.sources = new FleetRoutingInputSources(
                inputs, store.last(), this::routing, worker::wake, this::announce, events, clock);
        this.view = new CurrentRoutingQueries(this::routing, sources);
        PreviousRoutingState previous = PreviousRoutingState.of(
                store.last(),
                inputs.configured().get(),
                sources.fromOutput.secret().orElseGet(HopSecret::random),
                clock.instant());
        RoutingDecision first = FleetRoutingCalculator.decide(sources.input(previous, Map.of()), previous);
        first.discovered().stream()
                .flatMap(now -> now.events(Optional.empty(), previous))
                .forEach(events::emit);
        this.routing = new ObservableValue<>(
                first, (_, next) -> next.previous().results.hasChanged());
        this.handedOn = first;
    }

    /** Returns the last decision. */
    public RoutingDecision routing() {
        return routing.get();
    }

    /** Returns the user's configuration with the discovered services. */
    public Configuration running() {
        return routing.get().running();
    }

    /** Decides at once, on the caller's thread, after the user's files or the drains have changed. */
    public void decideNow() {
        decide();
        worker.wake();
    }

    /** Lets the next decision give HAProxy the ports that programs of this host have left. */
    public void releasePorts() {
        sources.ports.release();
        worker.endRest();
    }

    /** Tells this stage that a peer sent a report, or that a verdict has changed. Never blocks. */
    public void wake() {
        worker.wake();
    }

    private Duration iterate() {
        RoutingDecision before = handedOn;
        RoutingDecision now = decide();
        now.discovered().map(DiscoveryRoutingResult::state).ifPresent(this::testLinks);
        handOn(before, now);
        handedOn = now;
        // Saving comes last, so that a slow disk does not delay new routes.
        save();
        if (now.previous().holders.handovers().areUnderWay()) {
            return DURING_A_HANDOVER;
        }
        if (sources.areAtRest() && !now.previous().holders.stored().waits()) {
            worker.mayRest();
        }
        return TimerCoalescer.pause(INTERVAL);
    }

    private void save() {
        synchronized (store) {
            // A process that is ended during a recovery leaves no half state, so the next one recovers again.
            routing.get()
                    .discovered()
                    .filter(now -> !now.input().recovering())
                    .map(DiscoveryRoutingResult::saved)
                    .ifPresent(store::save);
        }
    }

    /**
     * Ends the outage of a host or service whose container or node is gone, for the whole fleet. Blocks until that is
     * saved.
     *
     * @return false if nothing of that name is gone
     */
    public boolean forget(String name) {
        boolean gone;
        synchronized (deciding) {
            gone = routing.get().previous().canForget(name);
            decide(routing.get().previous().forgetting(name, clock.instant()));
        }
        save();
        worker.wake();
        return gone;
    }

    /** Returns why a restart would undo {@link #forget}; empty if it would not. */
    public Optional<String> forgottenUnsaved() {
        return store.goneUnsaved();
    }

    private RoutingDecision decide() {
        synchronized (deciding) {
            return decide(routing.get().previous());
        }
    }

    private RoutingDecision decide(PreviousRoutingState previous) {
        synchronized (deciding) {
            RoutingDecision before = routing.get();
            Map<TurnEligibility.Of, TurnEligibility> checked = inputs.checked().apply(before);
            RoutingDecision next = FleetRoutingCalculator.decide(sources.input(previous, checked), previous);
            next.discovered().stream()
                    .flatMap(DiscoveryRoutingResult::goneEvents)
                    .forEach(events::emit);
            if (next.discovered().map(sources::prepare).orElse(false)) {
                next = FleetRoutingCalculator.decide(sources.input(next.previous(), checked), next.previous());
                next.discovered().stream()
                        .flatMap(DiscoveryRoutingResult::goneEvents)
                        .forEach(events::emit);
            }
            publish(next);
            faults.set(next.discovered().stream()
                    .flatMap(DiscoveryRoutingResult::faults)
                    .toList());
            next.discovered().stream()
                    .flatMap(now -> now.events(before.discovered(), before.previous()))
                    .forEach(events::emit);
            return next;
        }
    }

    /**
     * A node that has given its turn away must still know that after a crash, so the holders are saved before any peer
     * hears of them.
     */
    private void publish(RoutingDecision next) {
        StoredHolders holders = next.previous().holders.stored();
        StoredHolders before = routing.get().previous().holders.stored();
        if (holders.equals(before) || holders.onlyAddsPlacesTo(before)) {
            routing.set(next);
            return;
        }
        synchronized (store) {
            store.save(holders);
            routing.set(next);
        }
    }

    private void testLinks(ConfigWithDiscoveredServices discovered) {
        sources.links.follow(
                discovered.choices(),
                inputs.contact().get(),
                NodeLivenessProbeTarget.ofPeers(
                        discovered.configured(), discovered.choices().routesByNode()));
    }

    private void handOn(RoutingDecision before, RoutingDecision now) {
        filter.ifPresent(updater -> updater.follow(before, now));
        // This comes first, so that the peers hear of a new copy and of its condition together.
        if (!now.state().equals(before.state()) || !now.containerChanges().equals(before.containerChanges())) {
            listeners.watch().run();
        }
        if (!Objects.equals(now.report(), before.report())) {
            NodeName self =
                    now.running().registry().nameOf(now.running().settings().node());
            if (now.report().isNewsAfter(before.report(), self)) {
                waiters.releaseAll();
            }
            listeners.peers().run();
        }
        if (!now.state().equals(before.state())) {
            before.state()
                    .ifPresent(last ->
                            now.state().ifPresent(next -> next.movedSince(last).forEach(listeners.checker())));
        }
        if (!Objects.equals(now.running(), before.running()) || !now.planned().equals(before.planned())) {
            listeners.planner().run();
        }
    }

    public PendingLongPolls waiters() {
        return waiters;
    }

    /** Returns the reader of this node's Traefik, which is a stage of its own. */
    public TraefikPoller poller() {
        return sources.poller;
    }

    public DockerContainerWatcher docker() {
        return sources.docker;
    }

    /** Returns what this node's own connections show of the other nodes. */
    public PeerConnectivityMonitor links() {
        return sources.links;
    }

    public RoutesReportedHealthyToPeers healthyRoutes() {
        return healthyRoutes;
    }

    /** Returns what other stages read of the last decision. */
    public CurrentRoutingQueries view() {
        return view;
    }

    public Optional<NodeRoutes> own() {
        return view.own();
    }

    public List<Container> containers() {
        return view.containers();
    }

    public List<SiteRequestPathFault> labelFaults() {
        return view.labelFaults();
    }

    public List<DiscoveredBackend> watched() {
        return view.watched();
    }

    @Override
    public List<Cause> causes(Instant now) {
        RoutingDecision last = routing.get();
        return Stream.of(
                        last.discovered().stream().flatMap(details -> details.causes(now).stream()),
                        last.privateSites(),
                        filter.flatMap(DockerFilterUpdater::fault).stream(),
                        last.planned().passthrough().stream()
                                .flatMap(name -> Stream.concat(name.outOfTurn().stream(), name.split().stream())))
                .flatMap(Function.identity())
                .toList();
    }

    @Override
    public synchronized void configure(Configuration running) {
        sources.docker.configure(running);
        filter = filter.or(() -> DockerFilter.of(running.settings())
                .map(found -> new DockerFilterUpdater(found, this::routing, boot, sources, events)));
        // Without discovery, only the peers' reports change a decision: they say which nodes are private.
        boolean hasPeers = !PeerList.of(running.settings(), running.registry()).isEmpty();
        ownWorkers()
                .filter(one -> running.settings().discovery().isPresent() || (one.equals(worker) && hasPeers))
                .filter(started::add)
                .forEach(PeriodicWorker::start);
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return Stream.concat(sources.docker.heartbeats(), ownWorkers().map(PeriodicWorker::heartbeat));
    }

    @Override
    public void endRest() {
        ownWorkers().forEach(PeriodicWorker::endRest);
    }

    private Stream<PeriodicWorker> ownWorkers() {
        return Stream.concat(
                Stream.of(worker, sources.links.worker(), sources.passthrough.worker()),
                filter.map(DockerFilterUpdater::worker).stream());
    }

    @Override
    public void close() {
        worker.close();
        filter.ifPresent(DockerFilterUpdater::close);
        sources.close();
    }

    private void announce(ContainerConditions conditions) {
        if (healthyRoutes.containers(conditions)) {
            listeners.peers().run();
        }
    }
}
