package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.HealthCheckLabels;
import org.bolabaden.outrider.config.registry.settings.DiscoverySettings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.fleet.discovery.hops.AcmeChallengeRelayStatus;
import org.bolabaden.outrider.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.fleet.discovery.hops.NodeCaCertificates;
import org.bolabaden.outrider.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.fleet.discovery.hops.TraefikHopRemedies;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.discovery.services.UndeclaredPoolWarnings;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.fleet.docker.RouterLabelSettings;
import org.bolabaden.outrider.fleet.gone.GoneNotes;
import org.bolabaden.outrider.fleet.gone.GoneServices;
import org.bolabaden.outrider.fleet.gone.GoneServicesResult;
import org.bolabaden.outrider.fleet.holders.ClaimRank;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.HolderCandidateCollector;
import org.bolabaden.outrider.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.fleet.routing.services.TurnApplier;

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
 *   <li>The winners become services: first those of Outrider's labels, then those of Traefik's.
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
                input.own().docker().map(docker -> docker.news().checks()).orElse(HealthCheckLabels.NONE);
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
        NodeSettings settings = input.configured().settings();
        if (settings.discovery().isEmpty()) {
            RequestedNames names =
                    RequestedNames.of(RequestedNames.written(input.configured().registry()));
            PlannedRouting planned = new PlannedRouting(
                    names, List.of(), List.of(), ProxyFilePlanner.none(settings), false, false, GoneServices.NONE);
            return new RoutingDecision(
                    input.configured(), planned, LocalRoutingReport.NONE, Optional.empty(), previous);
        }
        return new FleetRoutingCalculator(input, previous).decide();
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
                .map(docker -> last.after(docker.routers(), input.now()))
                .orElse(asksDocker ? last : RouterLabelSettings.NONE);
    }

    private RoutingDecision decide() {
        ReportedRoutesCollector offering =
                new ReportedRoutesCollector(input, previous, configured, configuredNodes, steps);
        Optional<PassthroughRouteClassifier> ownNames = offering.ownNames();
        LocalRouteClaims found = offering.own(ownNames);
        FleetRouteClaims before = offering.before();
        GoneNotes notes = offering.notes(found, before);
        RankedRoutes offers = offering.offers(found, before, notes);
        LocalRouteClaims own = found.rankedAs(offers.all(), configuredNodes.self());

        NodeMoves moves = moves(offers.all());
        AbsentNodes nodes = moves.states(input.links().dead());
        HopChoices choices = choices(moves);

        FleetRouteClaims claims = claims(choices, offers.all());
        HolderState held = holders(choices, claims, offers.ranks(), nodes, notes);
        HolderOutcome holderOutcome = held.holders();
        ClaimResolutionSteps serving = new ClaimResolutionSteps(input, previous, configured, configuredNodes, steps);
        HostNameOwners owners = serving.owners(choices, claims, nodes, notes, holderOutcome);
        HolderState holders = held.promoting(owners.inheritedRanks(configuredNodes.self()));
        ServicesFromOutriderLabels labelled = serving.labelled(offers.all(), owners, holderOutcome, notes);
        ConfigWithDiscoveredServices discovered =
                serving.state(labelled, moves, choices, owners, own.traefik(), new TurnApplier(holderOutcome, nodes));
        PassthroughRouting passthrough =
                serving.passthrough(ownNames, offers.all(), owners, labelled, choices, holderOutcome);
        AcmeChallengeRelayStatus challenges = challenges(choices);

        List<PassthroughService> passedServices = serving.passedServices(passthrough, discovered);
        GoneServicesResult gone =
                serving.gone(claims, discovered, owners, labelled, passedServices, notes, holderOutcome);
        RoutingDecisionAssembler results = new RoutingDecisionAssembler(input, configured, configuredNodes, steps);
        LocalRoutingReport report = results.report(own, passthrough, gone.notes(), holders.report());
        UndeclaredPoolWarnings.Present served = steps.of(
                UndeclaredPoolWarnings.Present.class,
                List.of(discovered, labelled, gone.notes()),
                () -> labelled.beside(discovered, gone.notes()));
        UndeclaredPoolWarnings pools =
                steps.of(UndeclaredPoolWarnings.class, List.of(served), () -> previous.pools.after(served, now));
        SavedRouting saved = results.saved(holders.stored(), offers.all(), report, labelled, pools, gone.notes());
        PlannedRouting planned = new PlannedRouting(
                results.names(choices, claims, owners, labelled, passthrough, gone.names()),
                passedServices,
                passthrough.relays(),
                results.ownFiles(choices, moves, challenges, passthrough),
                results.awaitsNodes(moves),
                input.recovering(),
                gone.names());
        PreviousRoutingState next = new PreviousRoutingState(
                labels,
                own,
                offers.all(),
                moves,
                labelled.known().ports(),
                pools,
                previous.faults.after(results.labelFaults(choices), now),
                Optional.of(discovered),
                steps.kept(),
                previous.gone.after(gone, configuredNodes, now),
                holders);
        DiscoveryRoutingResult details = new DiscoveryRoutingResult(
                input, discovered, labelled, served, passthrough, challenges, gone.own(), saved, next);
        return new RoutingDecision(discovered.running(), planned, report, Optional.of(details), next);
    }

    private NodeMoves moves(ReportedRoutes routes) {
        HopProbeSnapshot hops = input.links().hops();
        Instant time = previous.moves.isAtRest() ? Instant.EPOCH : now;
        return steps.of(
                NodeMoves.class,
                List.of(configured, routes.routes(), hops, time),
                () -> previous.moves.after(configured, routes.routes(), hops, now));
    }

    /**
     * HAProxy refuses a file that names a missing copy of the CA certificates, so there is no PROXY hop without that copy.
     */
    private HopChoices choices(NodeMoves moves) {
        boolean lacksCopy = NodeCaCertificates.isWanted(configured.settings(), moves.hops())
                && (input.own().authorities().isEmpty() || !input.own().authoritiesCopied());
        return steps.of(
                HopChoices.class,
                List.of(configured, moves.offers(), moves.hops(), lacksCopy),
                () -> HopChoices.of(
                        configured.settings(),
                        configured.registry(),
                        moves.offers(),
                        lacksCopy ? moves.hops().withoutKey() : moves.hops()));
    }

    private FleetRouteClaims claims(HopChoices choices, ReportedRoutes routes) {
        return steps.of(
                FleetRouteClaims.class,
                List.of(choices.offers(), routes.containers()),
                () -> FleetRouteClaims.of(choices.offers(), routes.containers()));
    }

    private HolderState holders(
            HopChoices choices, FleetRouteClaims claims, List<ClaimRank> ranks, AbsentNodes nodes, GoneNotes notes) {
        HolderCandidateCollector candidates = new HolderCandidateCollector(
                configuredNodes.self(),
                configured.registry(),
                claims,
                choices.offers().keySet(),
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
        Optional<TraefikHopRemedies> traefik = input.own().traefik().map(TraefikPollResult::remedy);
        return steps.of(
                AcmeChallengeRelayStatus.class,
                List.of(configured, traefik, choices),
                () -> AcmeChallengeRelayStatus.of(configured.settings(), traefik, choices));
    }
}
