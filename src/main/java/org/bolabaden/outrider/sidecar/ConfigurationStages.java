package org.bolabaden.outrider.sidecar;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.follow.HaproxyBackendDiscovery;
import org.bolabaden.outrider.apply.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.config.distribution.GitPollingStage;
import org.bolabaden.outrider.config.distribution.replication.HarmfulRegistryEditGuard;
import org.bolabaden.outrider.config.distribution.replication.LocalRegistryVersion;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.OneBackendRule;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.load.LoadedRegistry;
import org.bolabaden.outrider.config.registry.running.RegistryChangeGuard;
import org.bolabaden.outrider.config.registry.running.RegistryHistory;
import org.bolabaden.outrider.config.registry.running.RegistryReloader;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.fleet.peers.PeerLiveness;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.fleet.routing.RoutingFromSavedState;
import org.bolabaden.outrider.fleet.routing.TurnEligibilityEvaluator;
import org.bolabaden.outrider.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.health.drain.ClockJumpTracker;
import org.bolabaden.outrider.health.drain.DrainManager;
import org.bolabaden.outrider.support.observe.EventLog;

/**
 * The stages that make the running configuration: the user's files, the peers and the drains, and the routing that
 * follows from them.
 *
 * @param files is made here, because the routing reaches Traefik's API through a router that it writes
 * @param formerPools is read here, before the registry is saved over what an earlier release has left
 */
record ConfigurationStages(
        GitPollingStage distribution,
        LocalRegistryVersion localVersion,
        RegistryReloader registry,
        HaproxyBackendDiscovery haproxy,
        PeerReportTracker peers,
        DrainManager drains,
        ProxyFileWriter files,
        RoutingDecisionLoop discovery,
        Set<ServiceName> formerPools) {

    /**
     * Loads the registry and makes the stages.
     *
     * @param read the registry, if the command line has read it already
     */
    static ConfigurationStages of(
            StageContext context,
            SidecarLaunchInputs launch,
            Optional<LoadedRegistry> read,
            CircularDependencyCallbacks callbacks)
            throws ConfigurationException {
        Path state = context.stateDirectory();
        EventLog events = context.events();
        Clock clock = context.clock();
        GitPollingStage distribution = new GitPollingStage(launch.directory, state, callbacks::onCommit, events, clock);
        RegistryHistory history = new RegistryHistory(launch.directory, state, events);
        Set<ServiceName> formerPools =
                read.filter(loaded -> OneBackendRule.changes(loaded.registry()).isEmpty())
                                .isPresent()
                        ? Set.of()
                        : RegistryHistory.formerPools(context.settings());
        PeerReportTracker peers = new PeerReportTracker(
                context.vertx(), context.settings(), callbacks.peerInputs(), callbacks.peerListeners(), events, clock);
        LocalRegistryVersion localVersion = new LocalRegistryVersion(launch.directory, state);
        RegistryChangeGuard guard =
                new HarmfulRegistryEditGuard(localVersion, distribution::isByPeers, peers.membership()::known);
        RegistryReloader registry = distribution.explaining(() -> new RegistryReloader(
                launch.directory,
                history,
                clock,
                events,
                new RegistryReloader.Start(
                        context.settings(), read, launch.force, guard, RoutingFromSavedState::count)));
        peers.membership().configure(registry.running());
        DrainManager drains = new DrainManager(
                state,
                context.settings().node(),
                peers.known(registry.running()),
                events,
                clock,
                new ClockJumpTracker(clock, System::nanoTime));
        ProxyFileWriter files = new ProxyFileWriter(events);
        HaproxyBackendDiscovery haproxy = new HaproxyBackendDiscovery(registry::running);
        RoutingDecisionLoop.Inputs inputs = new RoutingDecisionLoop.Inputs(
                haproxy::running,
                peers::latestReports,
                () -> peers.ask(registry.running()),
                () -> PeerLiveness.of(peers.fleet()),
                drains::inForce,
                decided -> TurnEligibilityEvaluator.of(decided, callbacks::verdict, drains.inForce(), clock.instant()),
                files::caFault,
                files,
                callbacks::onTraefik,
                callbacks::engine,
                state,
                context.httpVertx());
        return new ConfigurationStages(
                distribution,
                localVersion,
                registry,
                haproxy,
                peers,
                drains,
                files,
                new RoutingDecisionLoop(inputs, callbacks.routingListeners(peers), events, clock),
                formerPools);
    }

    TraefikPoller poller() {
        return discovery.poller();
    }

    Configuration running() {
        return discovery.running();
    }

    Registry services() {
        return running().registry();
    }

    NodeSettings settings() {
        return running().settings();
    }
}
