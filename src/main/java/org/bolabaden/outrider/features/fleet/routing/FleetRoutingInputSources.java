package org.bolabaden.outrider.features.fleet.routing;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.discovery.hops.AcmeChallengeRelay;
import org.bolabaden.outrider.features.fleet.discovery.hops.AcmeChallengeRelayStatus;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeCaCertificates;
import org.bolabaden.outrider.features.fleet.discovery.hops.PeerConnectivityMonitor;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.ContainerDrainVerifier;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughStateCollector;
import org.bolabaden.outrider.features.fleet.docker.ContainerConditions;
import org.bolabaden.outrider.features.fleet.docker.DockerContainerWatcher;
import org.bolabaden.outrider.features.fleet.docker.DockerFilter;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.peers.PeerLiveness;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.time.Deadline;

/** The sources of the {@link FleetRoutingInput}. Each has its own thread, and only replaces its part. */
final class FleetRoutingInputSources implements AutoCloseable {

    private final RoutingDecisionLoop.Inputs inputs;
    private final InstantSource clock;
    private final NodeCaCertificates caCertificates = new NodeCaCertificates();

    private final AcmeChallengeRelay relay;

    final SettingsFromHaproxyConfig fromOutput;

    final BindablePorts ports;
    private final StateDirectoryLossRecovery recovery;
    private final Deadline waitForRecords = Deadline.after(StoredHolders.MAX_WAIT);
    final TraefikPoller poller;
    final DockerContainerWatcher docker;
    final PeerConnectivityMonitor links;
    final PassthroughStateCollector passthrough;
    final ContainerDrainVerifier drained;

    private volatile Optional<TraefikPollResult> traefik = Optional.empty();
    private volatile OptionalInt relayPort = OptionalInt.empty();
    private volatile Optional<String> relayFault = Optional.empty();

    /**
     * Restores what an earlier process knew, and asks nothing yet.
     *
     * @param routing supplies the last decision; it is not called before the sources start
     * @param changed is run when a source has changed, and must not block
     * @param updates is told at once of the containers that are being replaced, since a decision may take seconds on a
     *     busy host
     */
    FleetRoutingInputSources(
            RoutingDecisionLoop.Inputs inputs,
            SavedRouting saved,
            Supplier<RoutingDecision> routing,
            Runnable changed,
            Consumer<ContainerConditions> updates,
            EventSink events,
            InstantSource clock) {
        Path stateDirectory = inputs.configured().get().settings().stateDir();
        this.inputs = inputs;
        this.clock = clock;
        this.relay = new AcmeChallengeRelay(inputs.clients());
        NodeSettings settings = inputs.configured().get().settings();
        this.fromOutput = settings.discovery().isPresent()
                ? SettingsFromHaproxyConfig.read(settings)
                : SettingsFromHaproxyConfig.NONE;

        this.ports = new BindablePorts(saved.containers());
        this.recovery = new StateDirectoryLossRecovery(settings, saved);
        this.links = new PeerConnectivityMonitor(
                inputs.configured(),
                () -> routing.get().previous().routes.routes(),
                stateDirectory,
                new PeerConnectivityMonitor.Restored(
                        saved.links(inputs.configured().get()), saved.owners().dead(), fromOutput.hopKey()),
                inputs.reachability(),
                changed,
                events,
                clock);
        this.passthrough = new PassthroughStateCollector(
                stateDirectory,
                inputs.configured().get().settings().templates(),
                links.reachability(),
                changed,
                events);
        this.drained = new ContainerDrainVerifier(() -> routing.get().running().registry(), inputs.drains());
        this.poller = inputs.poller();
        this.docker = inputs.docker();
        poller.discoverBy(new Readings(changed));
        docker.changes.onChange(() -> {
            updates.accept(conditions());
            changed.run();
        });
    }

    private ContainerConditions conditions() {
        return docker.seen().map(seen -> seen.activity().conditions()).orElse(ContainerConditions.NONE);
    }

    /** Takes what the poller reads, on the poller's thread. */
    private final class Readings implements TraefikPoller.DiscoveryListener {

        private final Runnable changed;

        Readings(Runnable changed) {
            this.changed = changed;
        }

        @Override
        public void take(
                TraefikConfig config,
                Optional<TraefikVersion> version,
                URI edge,
                Configuration now,
                BooleanSupplier tlsChallenge) {
            long number = traefik.map(TraefikPollResult::number).orElse(0L) + 1;
            traefik = Optional.of(TraefikPollResult.of(number, config, version, edge, now.settings(), tlsChallenge)
                    .with(poller.userFiles()));
            passthrough.read(config);
            changed.run();
        }

        @Override
        public boolean hearsDocker() {
            return docker.isSubscribed();
        }

        @Override
        public void onPoll(TraefikApi api) {
            drained.poll(api);
            passthrough.poll(api);
        }
    }

    /** Returns false while an input may change that no source reports. */
    boolean areAtRest() {
        return !recovery.isUnderWay()
                && relayFault.isEmpty()
                && links.reachability().rateLimiters().slow().isEmpty();
    }

    /** Collects the present input. It reads a file or two, and waits for no other program. */
    FleetRoutingInput input(PreviousRoutingState previous, Map<TurnEligibility.Of, TurnEligibility> checked) {
        Configuration configured = inputs.configured().get();
        LatestPeerReports peers = inputs.peers().latestReports();
        Optional<LocalPublishedServices> containers = docker.seen();
        FleetRoutingInput.OwnNode own = new FleetRoutingInput.OwnNode(
                traefik,
                containers,
                freePorts(previous, peers, containers, configured.settings()),
                caCertificates.text(configured.settings()),
                inputs.caCopyFault().get().isEmpty(),
                relayPort,
                DockerFilter.of(configured.settings()).isPresent());
        return new FleetRoutingInput(
                configured,
                own,
                peers.with(peers.holders().overdue(waitForRecords.hasPassed())),
                new FleetRoutingInput.Connectivity(links.hops(), links.links(), links.dead()),
                passthrough.observed(),
                inputs.drains().get(),
                clock.instant(),
                recovery.isUnderWay(),
                checked);
    }

    private Set<Integer> freePorts(
            PreviousRoutingState previous,
            LatestPeerReports peers,
            Optional<LocalPublishedServices> own,
            NodeSettings settings) {
        Set<Integer> desired = Stream.of(
                        previous.routes.containers().values(),
                        peers.containers().values(),
                        own.map(LocalPublishedServices::published).stream().toList())
                .flatMap(Collection::stream)
                .flatMap(List::stream)
                .map(PublishedPortService::port)
                .filter(port -> port > 0 && !previous.ports.contains(port))
                .collect(Collectors.toSet());
        Set<Integer> free = ports.free(
                desired,
                previous.ports,
                settings.haproxy().tcpBind(),
                port -> SettingsFromHaproxyConfig.read(settings).binds(port));
        return desired.stream()
                .filter(port -> free.contains(port) || (recovery.isUnderWay() && fromOutput.binds(port)))
                .collect(Collectors.toSet());
    }

    /**
     * Does what must be done before the decision's routers are written: it saves the leases, and opens the relay for
     * challenges. Returns true if that has changed the input.
     */
    boolean prepare(DiscoveryRoutingResult result) {
        OptionalInt before = relayPort;
        keepRelay(result.challenges());
        boolean saved = passthrough.follow(result.passthrough());
        boolean recovered = recovery.endsWith(
                result, () -> PeerLiveness.of(inputs.peers().fleet()).silent().keySet());
        if (recovered) {
            passthrough.recall(result.passthrough(), clock.instant());
        }
        return saved || recovered || !relayPort.equals(before);
    }

    private void keepRelay(AcmeChallengeRelayStatus status) {
        try {
            if (status instanceof AcmeChallengeRelayStatus.Relayed relayed) {
                relayPort = OptionalInt.of(relay.open(relayed.api(), relayed.edges()));
            } else if (status instanceof AcmeChallengeRelayStatus.None) {
                relay.close();
                relayPort = OptionalInt.empty();
            }
            relayFault = Optional.empty();
        } catch (IOException failed) {
            relayFault = Optional.of("this node cannot answer the other nodes' HTTP-01 challenges: "
                    + failed.getMessage()
                    + "; check that Outrider can listen at the address of api.listen");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns why the relay for challenges, or HAProxy's copy of the nodes' CA certificates, is missing. */
    List<String> faults() {
        NodeSettings settings = inputs.configured().get().settings();
        Optional<String> copy = NodeCaCertificates.isNeeded(settings, links.hops())
                        && caCertificates.text(settings).isEmpty()
                ? Optional.of("discovery.ca_file cannot be read, or has no certificate")
                : inputs.caCopyFault().get();
        return Stream.concat(
                        relayFault.stream(),
                        copy.stream()
                                .map(why -> "requests cannot be forwarded to other nodes with the PROXY"
                                        + " protocol, because HAProxy cannot be given the CAs of the nodes'"
                                        + " certificates: " + why))
                .toList();
    }

    @Override
    public void close() {
        links.close();
        passthrough.close();
        relay.close();
    }
}
