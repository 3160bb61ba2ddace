package org.bolabaden.outrider.features.fleet.routing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughObservedState;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.docker.SimulatedDocker;
import org.bolabaden.outrider.features.fleet.gone.GoneReportJson;
import org.bolabaden.outrider.features.fleet.holders.PeerHolderReports;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.reports.RouteHolderElectionReportJson;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.json.JsonTrees;

/** One of node1 and node2, which decides from what the test tells it. */
final class DecidingNode {

    private static final HopProbeSnapshot PROBED = TestRoutes.probed(
            Map.of(TestRoutes.HERE, TestRoutes.at("10.8.0.1"), TestRoutes.OTHER, TestRoutes.at("10.8.0.2")));

    private final NodeName name;
    private final Path directory;
    private Configuration files;
    private final Map<NodeName, LocalRoutingReport> heard = new HashMap<>();
    private Map<NodeName, Instant> dead = Map.of();
    private Optional<LocalPublishedServices> docker = Optional.empty();
    private Optional<TraefikPollResult> traefik = Optional.empty();
    private PreviousRoutingState previous;
    private long readings;

    /** Starts the node without state. */
    DecidingNode(NodeName name, Path directory, Instant now) throws IOException, ConfigurationException {
        this(name, directory, now, "");
    }

    /** Takes these files from now on. */
    DecidingNode reconfigured(String watcher, String services, Instant now) throws IOException, ConfigurationException {
        Files.writeString(directory.resolve("watcher.yaml"), "node: " + name + "\n" + watcher);
        Files.writeString(directory.resolve("services.yaml"), "version: 1\n" + services);
        ConfigurationDirectory read = new ConfigurationDirectory(directory, Map.of());
        files = new Configuration(read.settings(), read.registry(read.settings()), now);
        return this;
    }

    /** Starts the node without state, and with these lines added to its services.yaml. */
    DecidingNode(NodeName name, Path directory, Instant now, String services)
            throws IOException, ConfigurationException {
        Files.writeString(
                directory.resolve("watcher.yaml"),
                "node: " + name + "\npublic: false\ndiscovery: {docker: /run/docker.sock}\n");
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\nnodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}\n" + services);
        ConfigurationDirectory read = new ConfigurationDirectory(directory, Map.of());
        this.name = name;
        this.directory = directory;
        this.files = new Configuration(read.settings(), read.registry(read.settings()), now);
        this.previous = PreviousRoutingState.of(SavedRouting.NONE, files, HopSecret.random(), now);
    }

    DecidingNode restarted(RoutingDecision last, Instant now) {
        return restarted(last.discovered().orElseThrow().saved(), now);
    }

    DecidingNode restarted(SavedRouting saved, Instant now) {
        previous = PreviousRoutingState.of(saved, files, HopSecret.random(), now);
        heard.clear();
        return this;
    }

    DecidingNode reads(TraefikConfig config) {
        traefik = Optional.of(TraefikPollResult.of(
                traefik.map(TraefikPollResult::number).orElse(0L) + ++readings,
                config,
                Optional.empty(),
                TraefikPoller.edge(files),
                files.settings(),
                () -> false));
        return this;
    }

    DecidingNode runs(PublishedPortService... containers) {
        docker = Optional.of(new LocalPublishedServices(List.of(containers), List.of(), Map.of()));
        return this;
    }

    /** Takes Docker's list of all containers, as the stage that follows Docker does. */
    DecidingNode lists(String json) throws IOException {
        docker = Optional.of(SimulatedDocker.listed(JsonTrees.parse(json)));
        return this;
    }

    /** Drops what Docker and Traefik have said, as a new process has none of it. */
    DecidingNode unread() {
        docker = Optional.empty();
        traefik = Optional.empty();
        return this;
    }

    DecidingNode forgets(String service, Instant now) {
        previous = previous.forgetting(service, now);
        return this;
    }

    /** Takes the other node's report, whose gone names and holders have gone through their JSON. */
    DecidingNode hears(LocalRoutingReport report) {
        heard.put(
                name.equals(TestRoutes.HERE) ? TestRoutes.OTHER : TestRoutes.HERE,
                new LocalRoutingReport(
                        report.routes(),
                        report.containers(),
                        GoneReportJson.of(report.gone()).toReport(),
                        RouteHolderElectionReportJson.of(report.holders()).toReport(),
                        report.exposure()));
        return this;
    }

    DecidingNode knowsDead(Map<NodeName, Instant> nodes) {
        dead = nodes;
        return this;
    }

    RoutingDecision decides(Instant now) {
        FleetRoutingInput input = new FleetRoutingInput(
                files,
                new FleetRoutingInput.OwnNode(traefik, docker, Set.of(5432), "", true, OptionalInt.empty()),
                new LatestPeerReports(
                                part(LocalRoutingReport::routes),
                                part(LocalRoutingReport::containers),
                                part(LocalRoutingReport::gone),
                                dead.keySet())
                        .with(new PeerHolderReports(
                                part(reported -> Optional.of(reported.holders())),
                                dead.isEmpty() ? Set.copyOf(heard.keySet()) : Set.of(),
                                Set.of()))
                        .withExposures(part(LocalRoutingReport::exposure)),
                new FleetRoutingInput.Connectivity(PROBED, NodeLinkReport.WHOLE, dead),
                PassthroughObservedState.NONE,
                Drains.NONE,
                now);
        RoutingDecision decision = FleetRoutingCalculator.decide(input, previous);
        previous = decision.previous();
        return decision;
    }

    private <T> Map<NodeName, T> part(Function<LocalRoutingReport, T> of) {
        return heard.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, node -> of.apply(node.getValue())));
    }
}
