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
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.holders.ClaimRank;
import org.bolabaden.outrider.fleet.gone.GoneNotes;
import org.bolabaden.outrider.fleet.gone.GoneServicesResult;
import org.bolabaden.outrider.fleet.gone.GoneServices;
import org.bolabaden.outrider.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.TurnApplier;
import org.bolabaden.outrider.fleet.routing.services.HolderCandidateCollector;
import org.bolabaden.outrider.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.fleet.routing.services.ServicesFromOutriderLabels;

/**
 * Decides who serves each name. {@link #decide} is pure: nodes with the same facts choose the same owners.
 *
 * <p>The steps run in one direction, and none reads the result of a later one:
 *
 * <ol>
 *   <li>This node's routers become its offers, as far as its labels share them.
 *   <li>The peers' offers are added, and rivals for a host get their stored ranks.
 *   <li>The hop to each node is chosen. The offers that count then become the {@link FleetRouteClaims} that the later steps read.
 *   <li>The stored holders of ports and of copies are brought up to date ({@link HolderState}).
 *   <li>Claims to host names compete, by Traefik's labels and by {@code outrider.http}.
 *   <li>The winners become services: first those of Outrider's labels, then those of Traefik's.
 *   <li>The names that cannot end their TLS here are passed through.
 *   <li>The names whose container or node is gone are judged: down, replaced, removed or forgotten.
 *   <li>The table of names, and the small files for the proxies, follow from all that ({@link RoutingDecisionAssembler}).
 * </ol>
 */
public final class FleetRoutingCalculator {

    private final FleetRoutingInput facts;
    private final PreviousRoutingState memory;
    private final Instant now;
    private final RoutingStepCache steps;
    private final RouterLabelSettings labels;
    private final Configuration files;
    private final ConfiguredNodes members;

    private FleetRoutingCalculator(FleetRoutingInput facts, PreviousRoutingState memory) {
        this.facts = facts;
        this.memory = memory;
        this.now = facts.now();
        this.steps = new RoutingStepCache(memory.results);
        this.labels = labels(facts, memory.labels);
        HealthCheckLabels checks =
                facts.own().docker().map(docker -> docker.news().checks()).orElse(HealthCheckLabels.NONE);
        this.files = steps.of(
                Configuration.class,
                List.of(facts.files(), labels.settings(), checks),
                () -> labels.addTo(facts.files(), checks));
        boolean removed = facts.peers().removed();
        this.members = steps.of(
                ConfiguredNodes.class,
                List.of(facts.files(), removed),
                () -> removed ? ConfiguredNodes.of(facts.files()).alone() : ConfiguredNodes.of(facts.files()));
    }

    /** Decides from the present facts, and from what the last decision has left. */
    public static RoutingDecision decide(FleetRoutingInput facts, PreviousRoutingState memory) {
        NodeSettings settings = facts.files().settings();
        if (settings.discovery().isEmpty()) {
            RequestedNames names = RequestedNames.of(
                    RequestedNames.written(facts.files().registry()));
            PlannedRouting planned = new PlannedRouting(
                    names,
                    List.of(),
                    List.of(),
                    ProxyFilePlanner.none(settings),
                    false,
                    false,
                    GoneServices.NONE);
            return new RoutingDecision(facts.files(), planned, LocalRoutingReport.NONE, Optional.empty(), memory);
        }
        return new FleetRoutingCalculator(facts, memory).decide();
    }

    /** Until Docker has answered, the labels that an earlier process knew count. */
    private static RouterLabelSettings labels(FleetRoutingInput facts, RouterLabelSettings last) {
        boolean asksDocker = facts.files()
                .settings()
                .discovery()
                .flatMap(DiscoverySettings::docker)
                .isPresent();
        return facts.own()
                .docker()
                .map(docker -> last.after(docker.routers(), facts.now()))
                .orElse(asksDocker ? last : RouterLabelSettings.NONE);
    }

    private RoutingDecision decide() {
        ReportedRoutesCollector offering =
                new ReportedRoutesCollector(facts, memory, files, members, steps);
        Optional<PassthroughRouteClassifier> ownNames = offering.ownNames();
        LocalRouteClaims found = offering.own(ownNames);
        FleetRouteClaims before = offering.before();
        GoneNotes ledger = offering.ledger(found, before);
        RankedRoutes offers = offering.offers(found, before, ledger);
        LocalRouteClaims own = found.rankedAs(offers.all(), members.self());

        NodeMoves moves = moves(offers.all());
        AbsentNodes nodes = moves.states(facts.links().dead());
        HopChoices choices = choices(moves);

        FleetRouteClaims claims = claims(choices, offers.all());
        HolderState held = holders(choices, claims, offers.ranks(), nodes, ledger);
        HolderOutcome holdings = held.holdings();
        ClaimResolutionSteps serving = new ClaimResolutionSteps(facts, memory, files, members, steps);
        HostNameOwners owners = serving.owners(choices, claims, nodes, ledger, holdings);
        HolderState holders = held.promoting(owners.inheritedRanks(members.self()));
        ServicesFromOutriderLabels labelled = serving.labelled(offers.all(), owners, holdings, ledger);
        ConfigWithDiscoveredServices state = serving.state(
                labelled, moves, choices, owners, own.traefik(), new TurnApplier(holdings, nodes));
        PassthroughRouting passed = serving.passed(ownNames, offers.all(), owners, labelled, choices, holdings);
        AcmeChallengeRelayStatus challenges = challenges(choices);

        List<PassthroughService> passedServices = serving.passedServices(passed, state);
        GoneServicesResult gone =
                serving.gone(claims, state, owners, labelled, passedServices, ledger, holdings);
        RoutingDecisionAssembler results = new RoutingDecisionAssembler(facts, files, members, steps);
        LocalRoutingReport report = results.report(own, passed, gone.ledger(), holders.report());
        UndeclaredPoolWarnings.Present served = steps.of(
                UndeclaredPoolWarnings.Present.class,
                List.of(state, labelled, gone.ledger()),
                () -> labelled.beside(state, gone.ledger()));
        UndeclaredPoolWarnings pools =
                steps.of(UndeclaredPoolWarnings.class, List.of(served), () -> memory.pools.after(served, now));
        SavedRouting saved = results.saved(holders.ledger(), offers.all(), report, labelled, pools, gone.ledger());
        PlannedRouting planned = new PlannedRouting(
                results.names(choices, claims, owners, labelled, passed, gone.names()),
                passedServices,
                passed.relays(),
                results.ownFiles(choices, moves, challenges, passed),
                results.awaitsNodes(moves),
                facts.recovering(),
                gone.names());
        PreviousRoutingState next = new PreviousRoutingState(
                labels,
                own,
                offers.all(),
                moves,
                labelled.known().ports(),
                pools,
                memory.faults.after(results.labelFaults(choices), now),
                Optional.of(state),
                steps.kept(),
                memory.gone.after(gone, members, now),
                holders);
        DiscoveryRoutingResult details =
                new DiscoveryRoutingResult(facts, state, labelled, served, passed, challenges, gone.own(), saved, next);
        return new RoutingDecision(state.running(), planned, report, Optional.of(details), next);
    }

    private NodeMoves moves(ReportedRoutes offers) {
        HopProbeSnapshot hops = facts.links().hops();
        Instant time = memory.moves.isAtRest() ? Instant.EPOCH : now;
        return steps.of(
                NodeMoves.class,
                List.of(files, offers.routes(), hops, time),
                () -> memory.moves.after(files, offers.routes(), hops, now));
    }

    /** HAProxy refuses a file that names a missing copy of the authorities, so there is no PROXY hop without that copy. */
    private HopChoices choices(NodeMoves moves) {
        boolean lacksCopy = NodeCaCertificates.isWanted(files.settings(), moves.hops())
                && (facts.own().authorities().isEmpty() || !facts.own().authoritiesCopied());
        return steps.of(
                HopChoices.class,
                List.of(files, moves.offers(), moves.hops(), lacksCopy),
                () -> HopChoices.of(
                        files.settings(),
                        files.registry(),
                        moves.offers(),
                        lacksCopy ? moves.hops().withoutKey() : moves.hops()));
    }

    private FleetRouteClaims claims(HopChoices choices, ReportedRoutes offers) {
        return steps.of(
                FleetRouteClaims.class,
                List.of(choices.offers(), offers.containers()),
                () -> FleetRouteClaims.of(choices.offers(), offers.containers()));
    }

    private HolderState holders(
            HopChoices choices,
            FleetRouteClaims claims,
            List<ClaimRank> ranks,
            AbsentNodes nodes,
            GoneNotes ledger) {
        HolderCandidateCollector contenders = new HolderCandidateCollector(
                members.self(),
                files.registry(),
                claims,
                choices.offers().keySet(),
                nodes,
                ledger,
                facts.own().docker().flatMap(LocalPublishedServices::states));
        return memory.holders
                .with(ranks)
                .after(
                        facts,
                        members,
                        contenders,
                        memory.state.map(last -> last.files().registry()),
                        steps);
    }

    private AcmeChallengeRelayStatus challenges(HopChoices choices) {
        Optional<TraefikHopRemedies> traefik = facts.own().traefik().map(TraefikPollResult::advice);
        return steps.of(
                AcmeChallengeRelayStatus.class,
                List.of(files, traefik, choices),
                () -> AcmeChallengeRelayStatus.of(files.settings(), traefik, choices));
    }
}
