package org.bolabaden.outrider.simulation.routing;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.OrphanedRouterStatus;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughObservedState;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.SimulatedDocker;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.holders.PeerHolderReports;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReportJson;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingInput;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The sources of one process's {@link FleetRoutingInput}, in the place of {@code FleetRoutingInputSources}. Each step
 * returns true if it has changed something.
 */
final class SimulatedSources {

    private static final Optional<TraefikVersion> VERSION = Optional.of(new TraefikVersion(3, 6, 0));
    private static final int HTTPS = 443;

    // A route counts as gone when two readings in a row lack it, and a decision has used each.
    private static final int READINGS_OF_A_CHANGE = 2;

    private final Machine machine;
    private final SimulatedFleet fleet;
    private final Instant begun;
    private final Map<NodeName, String> underWay = new TreeMap<>();
    private final Map<NodeName, String> heardTexts = new TreeMap<>();
    private final Map<NodeName, NodeReport> heard = new TreeMap<>();
    private final LatestPeerReports reused =
            new LatestPeerReports(new TreeMap<>(), new TreeMap<>(), Map.of(), Set.of()).withExposures(new TreeMap<>());

    private Optional<TraefikPollResult> traefik = Optional.empty();
    private List<Instance> seen = List.of();
    private int readingsDue = READINGS_OF_A_CHANGE;
    private boolean readingWasUsed;
    private Optional<LocalPublishedServices> docker = Optional.empty();
    private Map<NodeName, Instant> dead;
    private PassthroughPortProber.Results ports;
    private OptionalLong loaded = OptionalLong.empty();
    private OrphanedRouterStatus unleased;
    private List<NodeName> answering;

    SimulatedSources(Machine machine, SimulatedFleet fleet) {
        this.machine = machine;
        this.fleet = fleet;
        this.begun = fleet.now();
        this.answering = fleet.peersOf(machine).stream().map(peer -> peer.name).toList();
        this.dead = machine.state.routing.owners().dead();
        this.ports = new PassthroughPortProber.Results(machine.state.leases.proven(), Set.of());
        this.unleased = OrphanedRouterStatus.atStart(
                machine.state.leases.leases(), machine.written.passesTo().isPresent());
    }

    FleetRoutingInput input(Map<TurnEligibility.Of, TurnEligibility> checked) {
        readingWasUsed = true;
        return new FleetRoutingInput(
                machine.files,
                new FleetRoutingInput.OwnNode(traefik, docker, Set.of(Image.PORT), "", true, OptionalInt.empty()),
                peers(),
                new FleetRoutingInput.Connectivity(machine.state.hops, NodeLinkReport.WHOLE, dead),
                new PassthroughObservedState(
                        machine.state.leases, loaded, unleased, ports, Set.of(), Set.of(), List.of()),
                heard.values().stream()
                        .map(report -> report.drains().drains())
                        .reduce(machine.state.drains, Drains::and),
                fleet.now(),
                false,
                checked);
    }

    private LatestPeerReports peers() {
        LatestPeerReports now = new LatestPeerReports(
                        part(NodeReport::routes), part(NodeReport::containers), part(NodeReport::gone), Set.of())
                .withExposures(part(NodeReport::exposure));
        if (!fleet.has(PlantedFault.CHANGES_FACTS_IN_PLACE)) {
            return now.with(holders());
        }
        reused.routesByNode().putAll(now.routesByNode());
        reused.containers().putAll(now.containers());
        reused.exposures().putAll(now.exposures());
        return reused;
    }

    private PeerHolderReports holders() {
        Map<Boolean, Set<NodeName>> byHeard =
                answering.stream().collect(Collectors.partitioningBy(heard::containsKey, Collectors.toSet()));
        return new PeerHolderReports(
                part(report -> report.holders().map(this::understood)), byHeard.get(true), byHeard.get(false));
    }

    private <T> Map<NodeName, T> part(Function<NodeReport, T> of) {
        Map<NodeName, T> parts = new TreeMap<>();
        heard.forEach((node, report) -> parts.put(node, of.apply(report)));
        return parts;
    }

    private HolderReport understood(HolderReport told) {
        if (!fleet.has(PlantedFault.TAKES_RANKS_FOR_ENDED)) {
            return told;
        }
        List<ClaimRank> ended = told.ranks().stream()
                .map(rank -> new ClaimRank(rank.claim(), Integer.MAX_VALUE, Instant.EPOCH, true))
                .toList();
        return new HolderReport(told.holders(), ended, told.addresses(), told.states(), told.notes(), told.unsure());
    }

    /** Returns the containers that ran at the last reading of Traefik. */
    List<Instance> seen() {
        return seen;
    }

    /** Returns the JSON of the last report of each peer. */
    Map<NodeName, String> heardTexts() {
        return Map.copyOf(heardTexts);
    }

    /** Makes the reading due that Outrider repeats every ten seconds. */
    void readAgain() {
        readingsDue = READINGS_OF_A_CHANGE;
    }

    boolean readTraefik() {
        if (!seen.equals(machine.containers())) {
            readAgain();
        } else if (readingsDue == 0 || !readingWasUsed) {
            return false;
        }
        readingWasUsed = false;
        readingsDue--;
        seen = machine.containers();
        NodeSettings settings = machine.files.settings();
        machine.state.traefik.take(
                new TraefikSnapshot(TraefikLabels.USERS_FILE, Optional.of(machine.labels()), VERSION), settings);
        traefik = Optional.of(TraefikPollResult.of(
                traefik.map(TraefikPollResult::number).orElse(0L) + 1,
                machine.labels(),
                VERSION,
                TraefikPoller.edge(machine.files),
                settings,
                () -> false));
        return true;
    }

    /** Asks Traefik which version of the passed routers it has loaded, as {@code PassthroughStateCollector} does. */
    boolean askTraefik() {
        if (unleased == OrphanedRouterStatus.UNKNOWN) {
            unleased = machine.inTraefik().passesTo().isPresent()
                    ? OrphanedRouterStatus.PRESENT
                    : OrphanedRouterStatus.NONE;
            return true;
        }
        if (unleased == OrphanedRouterStatus.NONE
                && machine.state.leases.leases().ending().isEmpty()) {
            return false;
        }
        List<Object> before = List.of(loaded, unleased);
        ProxyDirectory asked =
                fleet.has(PlantedFault.ENDS_LEASES_BEFORE_TRAEFIK_HAS_LOADED) ? machine.written : machine.inTraefik();
        loaded = asked.passed().stream().mapToLong(PassthroughRouters::version).findFirst();
        if (machine.written.passesTo().isEmpty() && loaded.isEmpty()) {
            unleased = OrphanedRouterStatus.NONE;
        }
        return !before.equals(List.<Object>of(loaded, unleased));
    }

    boolean readDocker() {
        Optional<LocalPublishedServices> before = docker;
        docker = Optional.of(SimulatedDocker.seen(
                machine.containers().stream().map(one -> one.image().listed()).toList()));
        return !docker.equals(before);
    }

    /** Asks a peer for its report. The response arrives at a later step, and may be out of date by then. */
    boolean ask(Machine peer) {
        if (!fleet.reaches(machine, peer) || peer.outrider.isEmpty() || underWay.containsKey(peer.name)) {
            return false;
        }
        String report = peer.outrider.get().report();
        boolean ignored = fleet.has(PlantedFault.KEEPS_THE_FIRST_REPORT) && heard.containsKey(peer.name);
        if (ignored || report.equals(heardTexts.get(peer.name))) {
            return false;
        }
        underWay.put(peer.name, report);
        return true;
    }

    boolean hear(Machine peer) {
        String report = underWay.remove(peer.name);
        if (report == null) {
            return false;
        }
        heardTexts.put(peer.name, report);
        heard.put(peer.name, NodeReportJson.read(report.getBytes(StandardCharsets.UTF_8)));
        return true;
    }

    /**
     * Connects to each peer's Traefik: this finds the dead nodes, and tests the hops and the ports for passthrough
     * names.
     */
    boolean testLinks() {
        List<Object> before = List.of(answering, dead, ports, machine.state.hops);
        answering = fleet.peersOf(machine).stream()
                .filter(peer -> fleet.reaches(machine, peer) && peer.outrider.isPresent())
                .map(peer -> peer.name)
                .toList();
        Map<NodeName, Instant> nextDead = new TreeMap<>();
        Set<PassthroughPortProber.Port> trusting = new HashSet<>(ports.trusting());
        Set<PassthroughPortProber.Port> silent = new HashSet<>();
        Map<NodeEntryPoint, HopProbeResult> results = new HashMap<>(machine.state.hops.results());
        for (Machine peer : fleet.peersOf(machine)) {
            Endpoint edge = new Endpoint(peer.address, HTTPS);
            Optional<Instant> broken = fleet.brokenSince(machine, peer);
            if (broken.isPresent()) {
                nextDead.put(peer.name, dead.getOrDefault(peer.name, Collections.max(List.of(broken.get(), begun))));
                silent.add(new PassthroughPortProber.Port(edge, HTTPS));
            } else {
                trusting.add(new PassthroughPortProber.Port(edge, HTTPS));
                results.put(
                        new NodeEntryPoint(peer.name, EntryPointScheme.HTTPS),
                        new HopProbeResult(edge, true, true, true));
            }
        }
        dead = nextDead;
        ports = new PassthroughPortProber.Results(trusting, silent);
        machine.state.hops = new HopProbeSnapshot("key", Map.of(), results, "", results.keySet(), Map.of());
        return !before.equals(List.of(answering, dead, ports, machine.state.hops));
    }
}
