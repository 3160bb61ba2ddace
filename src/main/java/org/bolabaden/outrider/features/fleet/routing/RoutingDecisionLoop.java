package org.bolabaden.outrider.features.fleet.routing;

import io.vertx.core.Vertx;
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
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeLivenessProbeTarget;
import org.bolabaden.outrider.features.fleet.docker.ContainerConditions;
import org.bolabaden.outrider.features.fleet.docker.DockerContainerWatcher;
import org.bolabaden.outrider.features.fleet.docker.DockerFilter;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.peers.PeerLiveness;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.reports.PendingLongPolls;
import org.bolabaden.outrider.features.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.Signal;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.observe.TimerCoalescer;

/**
 * Keeps the running configuration. Its one thread collects the {@link FleetRoutingInput}, has
 * {@link FleetRoutingCalculator} decide, and hands the decision on. Other stages read it through the
 * {@link CurrentRouting}. Without {@code discovery:} in watcher.yaml, the running configuration is that of the
 * files, and this stage starts no thread.
 */
public final class RoutingDecisionLoop implements Stage, DiagnosticsProvider {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration DURING_A_HANDOVER = Duration.ofMillis(100);
    private static final Duration MAX_ITERATION = Duration.ofSeconds(60);

    private final Inputs inputs;
    private final Consumer<BackendId> checker;
    private final EventSink events;
    private final Faults faults;
    private final InstantSource clock;
    private final RoutingStateStore store;
    private final FleetRoutingInputSources sources;
    private final PeriodicWorker worker;
    private final Object deciding = new Object();
    private final CurrentRouting view;

    private final LatestRouting routing;

    /** Fires on the stage's thread when the running configuration or the {@link PlannedRouting} has changed. */
    public final Signal routed = new Signal();

    private final Signal copies = new Signal();
    private final BootConfirmation boot = new BootConfirmation();
    private volatile Optional<DockerFilterUpdater> filter = Optional.empty();
    private final Set<PeriodicWorker> started = new HashSet<>();

    // Only the stage's thread uses this field.
    private RoutingDecision handedOn;

    /**
     * What the stage reads and uses of the earlier stages.
     *
     * @param configured supplies the configuration of the user's files
     * @param checked gives the state of a decision's copies; it is not called for the first decision
     * @param caCopyFault supplies why HAProxy's copy of {@code discovery.ca_file} cannot be written
     * @param clients the event loop that answers public requests
     */
    public record Inputs(
            Supplier<Configuration> configured,
            PeerReportTracker peers,
            Supplier<Drains> drains,
            Function<RoutingDecision, Map<TurnEligibility.Of, TurnEligibility>> checked,
            Supplier<Optional<String>> caCopyFault,
            TraefikPoller poller,
            DockerContainerWatcher docker,
            TraefikReachabilityMonitor reachability,
            RoutesReportedHealthyToPeers healthyRoutes,
            PendingLongPolls waiters,
            Vertx clients) {}

    /** Makes the first decision from what an earlier process knew. Asks neither Traefik nor Docker yet, and the peers only after a boot. */
    public RoutingDecisionLoop(
            Inputs inputs, LatestRouting routing, Consumer<BackendId> checker, EventSink events, InstantSource clock) {
        this.inputs = inputs;
        this.routing = routing;
        this.checker = checker;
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
        this.store = new RoutingStateStore(inputs.configured().get().settings().stateDir(), events);
        boot.begin(store.last().holders(), inputs);
        this.sources = new FleetRoutingInputSources(
                inputs, store.last(), routing::decision, worker::wake, this::announce, events, clock);
        this.view = new CurrentRouting(routing, copies, sources);
        PreviousRoutingState previous = PreviousRoutingState.of(
                store.last(),
                inputs.configured().get(),
                sources.fromOutput.secret().orElseGet(HopSecret::random),
                clock.instant());
        RoutingDecision first = FleetRoutingCalculator.decide(sources.input(previous, Map.of()), previous);
        first.discovered().stream()
                .flatMap(now -> now.events(Optional.empty(), previous))
                .forEach(events::emit);
        routing.set(first);
        this.handedOn = first;
        inputs.peers().onRoutesChange(worker::wake);
        reads(inputs.peers().reports(), inputs.poller().changes(), routing.changes);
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

    /** Tells this stage that a verdict has changed. Never blocks. */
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
            routing.decision()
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
            gone = routing.decision().previous().canForget(name);
            decide(routing.decision().previous().forgetting(name, clock.instant()));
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
            return decide(routing.decision().previous());
        }
    }

    private RoutingDecision decide(PreviousRoutingState previous) {
        synchronized (deciding) {
            RoutingDecision before = routing.decision();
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
        StoredHolders before = routing.decision().previous().holders.stored();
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
                PeerLiveness.of(inputs.peers().fleet()),
                NodeLivenessProbeTarget.ofPeers(
                        discovered.configured(), discovered.choices().routesByNode()));
    }

    private void handOn(RoutingDecision before, RoutingDecision now) {
        filter.ifPresent(updater -> updater.follow(before, now));
        // This comes first, so that the peers hear of a new copy and of its condition together.
        if (!now.state().equals(before.state()) || !now.containerChanges().equals(before.containerChanges())) {
            copies.fire();
        }
        if (!Objects.equals(now.report(), before.report())) {
            NodeName self =
                    now.running().registry().nameOf(now.running().settings().node());
            if (now.report().isNewsAfter(before.report(), self)) {
                inputs.waiters().releaseAll();
            }
            inputs.peers().publishSoon();
        }
        if (!now.state().equals(before.state())) {
            before.state()
                    .ifPresent(last ->
                            now.state().ifPresent(next -> next.movedSince(last).forEach(checker)));
        }
        if (!Objects.equals(now.running(), before.running()) || !now.planned().equals(before.planned())) {
            routed.fire();
        }
    }

    /** Returns what other stages read of the last decision. */
    public CurrentRouting view() {
        return view;
    }

    @Override
    public List<Cause> causes(Instant now) {
        RoutingDecision last = routing.decision();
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
        filter = filter.or(() -> DockerFilter.of(running.settings())
                .map(found -> new DockerFilterUpdater(found, routing::decision, boot, sources, events)));
        // Without discovery, only the peers' reports change a decision: they say which nodes are private.
        boolean hasPeers = !PeerList.of(running.settings(), running.registry()).isEmpty();
        ownWorkers()
                .filter(one -> running.settings().discovery().isPresent() || (one.equals(worker) && hasPeers))
                .filter(started::add)
                .forEach(PeriodicWorker::start);
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return ownWorkers().map(PeriodicWorker::heartbeat);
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
        if (inputs.healthyRoutes().containers(conditions)) {
            inputs.peers().publishSoon();
        }
    }
}
