package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.HealthCheckLabels;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.hops.AcmeChallengeRelayStatus;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeCaCertificates;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.features.fleet.discovery.hops.TraefikHopRemedies;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.RouterLabelSettings;
import org.bolabaden.outrider.features.fleet.docker.services.NodeRenameMigrator;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.GoneServicesResult;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.routing.services.HolderCandidateCollector;
import org.bolabaden.outrider.features.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.features.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.features.fleet.routing.services.TurnApplier;

/**
 * Decides who serves each name. {@link #decide} is pure: nodes with the same input choose the same owners.
 *
 * <p>The steps run in one direction, and none reads the result of a later one:
 *
 * <ol>
 *   <li>This node's routers become its routes, as far as its labels share them.
 *   <li>The peers' routes are added, and rivals for a host get their stored ranks.
 *   <li>The hop to each node is chosen. The routes that count then become the {@link FleetRouteClaims} that the later
 *       steps read.
 *   <li>The stored holders of ports and of copies are brought up to date ({@link HolderState}).
 *   <li>Claims to host names compete, by Traefik's labels and by {@code outrider.http}.
 *   <li>The winners become services: first those of Outrider's labels, then those of Traefik's. A public node
 *       leaves the private copies out ({@link PrivateSiteApplier}).
 *   <li>The names that cannot end their TLS here are passed through.
 *   <li>The names whose container or node is gone are judged: down, replaced, removed or forgotten.
 *   <li>The table of names, and the small files for the proxies, follow from all that
 *       ({@link RoutingDecisionAssembler}).
 * </ol>
 */
public final class FleetRoutingCalculator {

    private final FleetRoutingInput input;
    private final PreviousRoutingState previous;

    private final Instant now;
    private final RoutingStepCache steps;
    private final RouterLabelSettings labels;
    private final Configuration configured;

    private final ConfiguredNodes configuredNodes;

    private FleetRoutingCalculator(FleetRoutingInput input, PreviousRoutingState previous) {
        this.input = input;

        this.previous = previous;
        this.now = input.now();
        this.steps = new RoutingStepCache(previous.results);
        this.labels = labels(input, previous.labels);
        HealthCheckLabels checks =
                input.own().docker().map(docker -> docker.activity().checks()).orElse(HealthCheckLabels.NONE);
        this.configured = steps.of(
                Configuration.class,
                List.of(input.configured(), labels.settings(), checks),
                () -> labels.addTo(input.configured(), checks));

        boolean removed = input.peers().removed();
        this.configuredNodes = steps.of(
                ConfiguredNodes.class,
                List.of(input.configured(), removed),
                () -> removed
                        ? ConfiguredNodes.of(input.configured()).alone()
                        : ConfiguredNodes.of(input.configured()));
    }

    /** Decides from the present input, and from what the last decision has left. */
    public static RoutingDecision decide(FleetRoutingInput input, PreviousRoutingState previous) {
        if (input.configured().settings().discovery().isEmpty()) {
            return RoutingWithoutDiscovery.decide(input, previous);
        }
        return new FleetRoutingCalculator(input.withoutOpenPorts(), previous).decide();
    }

    /** Until Docker has answered, the labels that an earlier process knew count. */
    private static RouterLabelSettings labels(FleetRoutingInput input, RouterLabelSettings last) {
        boolean asksDocker = input.configured()
                .settings()
                .discovery()
                .flatMap(DiscoverySettings::docker)
                .isPresent();
        return input.own()
                .docker()
                .map(docker ->
                        last.after(docker.routers(), input.own().traefik().map(TraefikPollResult::config), input.now()))
                .orElse(asksDocker ? last : RouterLabelSettings.NONE);
    }

    private RoutingDecision decide() {
        ReportedRoutesCollector collector =
                new ReportedRoutesCollector(input, previous, configured, configuredNodes, steps);
        Optional<PassthroughRouteClassifier> classifier = collector.classifier();
        LocalRouteClaims found = collector.own(classifier);
        FleetRouteClaims before = collector.before();
        GoneNotes notes = collector.notes(found, before);
        RankedRoutes ranked = collector.ranked(found, before, notes);
        LocalRouteClaims own = found.rankedAs(ranked.all(), configuredNodes.self());

        NodeMoves moves = moves(ranked.all());
        AbsentNodes nodes = moves.states(input.connectivity().dead());
        HopChoices choices = choices(moves);

        FleetRouteClaims claims = claims(choices, ranked.all());
        HolderState holderState = holders(choices, claims, ranked.ranks(), nodes, notes);
        HolderOutcome holderOutcome = holderState.holders();
        FleetExposure exposure = exposure(claims);
        ClaimResolutionSteps resolution =
                new ClaimResolutionSteps(input, previous, configured, configuredNodes, exposure, steps);
        HostNameOwners owners = resolution.owners(choices, claims, nodes, notes, holderOutcome);
        HolderState holders = holderState.promoting(owners.inheritedRanks(configuredNodes.self()));
        ServicesFromOutriderLabels labelled = resolution.labelled(ranked.all(), owners, holderOutcome, notes);
        ConfigWithDiscoveredServices discovered = resolution.discovered(
                labelled, moves, choices, owners, own.traefik(), new TurnApplier(holderOutcome, nodes));
        PassthroughRouting passthrough = resolution.passthrough(
                classifier, configured.registry().discovery(), ranked.all(), owners, labelled, choices, holderOutcome);
        AcmeChallengeRelayStatus challenges = challenges(choices);

        List<PassthroughService> passthroughServices =
                resolution.passthroughServices(passthrough, discovered, holderOutcome);
        GoneServicesResult gone =
                resolution.gone(claims, discovered, owners, labelled, passthroughServices, notes, holderOutcome);
        RoutingDecisionAssembler assembler = new RoutingDecisionAssembler(input, configured, configuredNodes, steps);
        LocalRoutingReport report = assembler.report(own, passthrough, gone.notes(), holders.report(), exposure);

        SavedRouting saved =
                assembler.saved(holders.stored(), ranked.all(), report, labelled, labels, gone.notes(), exposure);
        PlannedRouting planned = new PlannedRouting(
                assembler.names(choices, exposure, claims, owners, labelled, passthrough, gone.goneServices()),
                passthroughServices,
                passthrough.relays(),
                assembler.ownFiles(choices, moves, challenges, passthrough),
                assembler.awaitsNodes(moves),
                input.recovering(),
                gone.goneServices());
        PreviousRoutingState next = new PreviousRoutingState(
                labels,
                own,
                ranked.all(),
                moves,
                labelled.known().ports(),
                previous.faults.after(assembler.labelFaults(choices), now),
                Optional.of(discovered),
                steps.kept(),
                previous.gone.after(gone, configuredNodes, now),
                holders,
                exposure.byNode());
        DiscoveryRoutingResult details = new DiscoveryRoutingResult(
                input, discovered, labelled, passthrough, challenges, gone.own(), saved, next);
        return new RoutingDecision(discovered.running(), planned, report, Optional.of(details), next, exposure);
    }

    private NodeMoves moves(ReportedRoutes routes) {
        HopProbeSnapshot hops = input.connectivity().hops();
        Instant time = previous.moves.isAtRest() ? Instant.EPOCH : now;
        return steps.of(
                NodeMoves.class,
                List.of(configured, routes.routes(), hops, time),
                () -> previous.moves.after(configured, routes.routes(), hops, now));
    }

    /**
     * HAProxy refuses a file that names a missing copy of the CA certificates, so there is no PROXY hop without that
     * copy.
     */
    private HopChoices choices(NodeMoves moves) {
        boolean lacksCopy = NodeCaCertificates.isNeeded(configured.settings(), moves.hops())
                && (input.own().caCertificates().isEmpty() || !input.own().caCertificatesCopied());
        return steps.of(
                HopChoices.class,
                List.of(configured, moves.routesByNode(), moves.hops(), lacksCopy),
                () -> HopChoices.of(
                        configured.settings(),
                        configured.registry(),
                        moves.routesByNode(),
                        lacksCopy ? moves.hops().withoutKey() : moves.hops()));
    }

    private FleetRouteClaims claims(HopChoices choices, ReportedRoutes routes) {
        return steps.of(
                FleetRouteClaims.class,
                List.of(choices.routesByNode(), routes.containers()),
                () -> FleetRouteClaims.of(choices.routesByNode(), routes.containers()));
    }

    private FleetExposure exposure(FleetRouteClaims claims) {
        Optional<List<Container>> running = input.own().docker().map(LocalPublishedServices::running);
        return steps.of(
                FleetExposure.class,
                List.of(
                        input.configured(),
                        configuredNodes,
                        running,
                        input.peers().exposures(),
                        previous.exposures,
                        claims),
                () -> new ExposureCollector(input, configuredNodes, exposuresUnderBothNames()).of(claims));
    }

    /** A renamed node's routes keep its former name until it reports them again. */
    private Map<NodeName, NodeExposure> exposuresUnderBothNames() {
        Map<NodeName, NodeExposure> all = new HashMap<>(previous.exposures);
        all.putAll(NodeRenameMigrator.carry(previous.exposures, previous.routes.nodes(), configuredNodes.nodes()));
        return all;
    }

    private HolderState holders(
            HopChoices choices, FleetRouteClaims claims, List<ClaimRank> ranks, AbsentNodes nodes, GoneNotes notes) {
        HolderCandidateCollector candidates = new HolderCandidateCollector(
                configuredNodes.self(),
                configured.registry(),
                claims,
                choices.routesByNode().keySet(),
                nodes,
                notes,
                input.own().docker().flatMap(LocalPublishedServices::states));
        return previous.holders
                .with(ranks)
                .after(
                        input,
                        configuredNodes,
                        candidates,
                        previous.state.map(last -> last.configured().registry()),
                        steps);
    }

    private AcmeChallengeRelayStatus challenges(HopChoices choices) {
        Optional<TraefikHopRemedies> traefik = input.own().traefik().map(TraefikPollResult::remedies);
        return steps.of(
                AcmeChallengeRelayStatus.class,
                List.of(configured, traefik, choices),
                () -> AcmeChallengeRelayStatus.of(configured.settings(), traefik, choices));
    }
}
