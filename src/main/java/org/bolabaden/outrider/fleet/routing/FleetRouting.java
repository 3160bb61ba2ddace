package org.bolabaden.outrider.fleet.routing;

import java.net.InetAddress;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.DiscoverySettings;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.discovery.DiscoveredState;
import org.bolabaden.outrider.fleet.discovery.OwnOffers;
import org.bolabaden.outrider.fleet.discovery.PassedNames;
import org.bolabaden.outrider.fleet.discovery.TraefikReading;
import org.bolabaden.outrider.fleet.discovery.hops.EdgeAdvice;
import org.bolabaden.outrider.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.fleet.discovery.hops.NodeAuthorities;
import org.bolabaden.outrider.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.fleet.discovery.hops.SharedChallenges;
import org.bolabaden.outrider.fleet.discovery.links.KnownHops;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.ClaimAges;
import org.bolabaden.outrider.fleet.discovery.passthrough.Outages;
import org.bolabaden.outrider.fleet.discovery.passthrough.OwnNames;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassedOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassedRouting;
import org.bolabaden.outrider.fleet.discovery.services.NewPools;
import org.bolabaden.outrider.fleet.discovery.services.SharedRoutes;
import org.bolabaden.outrider.fleet.discovery.services.SharedServices;
import org.bolabaden.outrider.fleet.docker.ContainerStates;
import org.bolabaden.outrider.fleet.docker.KnownContainers;
import org.bolabaden.outrider.fleet.docker.LabelledRouters;
import org.bolabaden.outrider.fleet.docker.NodeContainers;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.gone.GoneDecision;
import org.bolabaden.outrider.fleet.gone.GoneLedger;
import org.bolabaden.outrider.fleet.gone.GoneNames;
import org.bolabaden.outrider.fleet.gone.MissingName;
import org.bolabaden.outrider.fleet.holder.Holdings;
import org.bolabaden.outrider.fleet.ownership.NodeStates;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainTarget;

/**
 * Decides who serves each name. {@link #decide} is pure: nodes with the same facts choose the same owners.
 *
 * <p>The steps run in one direction, and none reads the result of a later one:
 *
 * <ol>
 *   <li>This node's routers become its offers, as far as its labels share them.
 *   <li>The peers' offers are added, with the ages that a node has lost.
 *   <li>The hop to each node is chosen.
 *   <li>The stored holders of ports and of copies are brought up to date ({@link HolderStep}).
 *   <li>Claims to host names compete, by Traefik's labels and by {@code outrider.http}.
 *   <li>The winners become services: first those of Outrider's labels, then those of Traefik's.
 *   <li>The names that cannot end their TLS here are passed through.
 *   <li>The names whose container or node is gone are judged: down, replaced, removed or forgotten.
 *   <li>The table of names, and the small files for the proxies, follow from all that ({@link RoutingResults}).
 * </ol>
 */
public final class FleetRouting {

    private final FleetFacts facts;
    private final RoutingMemory memory;
    private final Instant now;
    private final StepResults steps;
    private final LabelledRouters labels;
    private final Configuration files;
    private final Members members;
    /** The ids of this node's stopped names that stay among its offers beyond ten minutes. */
    private final Set<String> kept;

    private record Offers(FleetOffers all, FleetAges ages) {}

    private record Passed(List<PassedService> services) {}

    private FleetRouting(FleetFacts facts, RoutingMemory memory) {
        this.facts = facts;
        this.memory = memory;
        this.now = facts.now();
        this.steps = new StepResults(memory.results);
        this.labels = labels(facts, memory.labels);
        this.files = steps.of(
                Configuration.class, List.of(facts.files(), labels.settings()), () -> labels.addTo(facts.files()));
        boolean removed = facts.peers().removed();
        this.members = steps.of(
                Members.class,
                List.of(facts.files(), removed),
                () -> removed ? Members.of(facts.files()).alone() : Members.of(facts.files()));
        this.kept = new HashSet<>(memory.gone.kept(members.self()));
        kept.addAll(memory.holders.kept());
    }

    /** Decides from the present facts, and from what the last decision has left. */
    public static Routing decide(FleetFacts facts, RoutingMemory memory) {
        NodeSettings settings = facts.files().settings();
        if (settings.discovery().isEmpty()) {
            NameTable names = NameTable.of(NameTable.written(facts.files().registry()));
            PlannedRouting planned =
                    new PlannedRouting(names, List.of(), OwnRouterFiles.none(settings), false, false, GoneNames.NONE);
            return new Routing(facts.files(), planned, OwnReport.NONE, Optional.empty(), memory);
        }
        return new FleetRouting(facts, memory).decide();
    }

    /** Until Docker has answered, the labels that an earlier process knew count. */
    private static LabelledRouters labels(FleetFacts facts, LabelledRouters last) {
        boolean asksDocker = facts.files()
                .settings()
                .discovery()
                .flatMap(DiscoverySettings::docker)
                .isPresent();
        return facts.own()
                .docker()
                .map(docker -> last.after(docker.routers(), facts.now()))
                .orElse(asksDocker ? last : LabelledRouters.NONE);
    }

    private Routing decide() {
        OwnOffers own = memory.own.after(
                facts.own().traefik(), files, resolved(), facts.links().links(), kept, now);
        Optional<OwnNames> ownNames = ownNames();
        ClaimAges passedAges =
                ownNames.map(names -> memory.passedAges.after(names, kept, now)).orElse(memory.passedAges);
        Offers offers = offers(own, passedAges);

        NodeMoves moves = moves(offers.all());
        NodeStates nodes = moves.states(facts.links().dead());
        HopChoices choices = choices(moves);

        GoneLedger ledger = ledger(own, passedAges, offers.all());
        HolderStep holders = holders(choices, offers.all(), nodes, ledger);
        Holdings holdings = holders.holdings();
        HostOwners owners = owners(choices, offers.all(), nodes, ledger, holdings);
        LabelledServices labelled = labelled(offers.all(), owners, holdings, ledger);
        DiscoveredState state = state(labelled, moves, choices, owners, own, new ServiceTurns(holdings, nodes));
        PassedRouting passed = passed(ownNames, offers.all(), owners, labelled, choices, holdings);
        SharedChallenges challenges = challenges(choices);

        List<PassedService> passedServices = passedServices(passed, state);
        GoneDecision gone = gone(state, owners, labelled, passedServices, ledger, holdings);
        RoutingResults results = new RoutingResults(facts, files, members, steps);
        OwnReport report = results.report(own, passed, offers.all(), offers.ages(), gone.ledger(), holders.report());
        NewPools.Present served = steps.of(
                NewPools.Present.class,
                List.of(state, labelled, gone.ledger()),
                () -> labelled.beside(state, gone.ledger()));
        NewPools pools = steps.of(NewPools.class, List.of(served), () -> memory.pools.after(served, now));
        SavedRouting saved = results.saved(holders.ledger(), offers.all(), report, labelled, pools, gone.ledger());
        PlannedRouting planned = new PlannedRouting(
                results.names(choices, owners, labelled, passed, gone.names()),
                passedServices,
                results.ownFiles(choices, moves, challenges, passed),
                results.awaitsNodes(moves),
                facts.recovering(),
                gone.names());
        RoutingMemory next = new RoutingMemory(
                labels,
                own.backdated(owners.inheritedAges(members.self())),
                passedAges,
                offers.all(),
                offers.ages(),
                moves,
                labelled.known().ports(),
                pools,
                memory.faults.after(results.labelFaults(choices), now),
                Optional.of(state),
                steps.kept(),
                memory.gone.after(gone, members, now),
                holders);
        DiscoveredRouting details =
                new DiscoveredRouting(facts, state, labelled, served, passed, challenges, saved, next);
        return new Routing(state.running(), planned, report, Optional.of(details), next);
    }

    private Map<String, List<InetAddress>> resolved() {
        return facts.links().hops().resolved();
    }

    private Optional<OwnNames> ownNames() {
        return facts.own()
                .traefik()
                .map(reading -> steps.of(
                        OwnNames.class,
                        List.of(reading.config(), reading.edge(), files, resolved()),
                        () -> PassedNames.own(reading, files, resolved())));
    }

    private Offers offers(OwnOffers own, ClaimAges passedAges) {
        Map<NodeName, Instant> dead = facts.links().dead();
        List<PublishedService> containers = ownContainers();
        List<Object> expired =
                List.of(memory.offers.overdue(now), FleetAges.longDead(dead, now), memory.ages.recent(now));
        List<Object> inputs =
                List.of(members, facts.peers(), own.offers(), passedAges.offers(), containers, dead, expired);
        return steps.of(Offers.class, inputs, () -> {
            Optional<NodeOffers> routes = own.offers().map(said -> said.with(passedAges.offers()));
            FleetAges ages = memory.ages.hearing(facts.peers(), memory.offers, members.self(), dead, now);
            FleetOffers all =
                    ages.restored(memory.offers.after(members, facts.peers(), routes, containers, now), members.self());
            return new Offers(all, ages.telling(all, members.self(), now));
        });
    }

    /** Until Docker has answered, the containers that an earlier process knew count. */
    private List<PublishedService> ownContainers() {
        if (files.settings().discovery().flatMap(DiscoverySettings::docker).isEmpty()) {
            return List.of();
        }
        List<PublishedService> last = memory.offers.containersOf(members.self());
        return facts.own().docker().map(docker -> docker.offersWith(last, kept)).orElse(last);
    }

    private GoneLedger ledger(OwnOffers own, ClaimAges passedAges, FleetOffers offers) {
        NodeName self = members.self();
        GoneMemory last = memory.gone;
        List<PublishedService> containers = offers.containersOf(self);
        Optional<ContainerStates> docker = facts.own().docker().flatMap(NodeContainers::states);
        boolean asksDocker =
                files.settings().discovery().flatMap(DiscoverySettings::docker).isPresent();
        List<Object> routes = List.of(
                own.offers(),
                own.isRead(),
                own.history().missed(),
                own.history().emptied());
        List<Object> passed = List.of(memory.passedAges, passedAges);
        List<Object> before = List.of(last.ledger(), last.names(), last.expired(now));
        List<Object> inputs =
                List.of(members, facts.peers().gone(), routes, passed, containers, docker, asksDocker, before);
        return steps.of(GoneLedger.class, inputs, () -> {
            List<MissingName> missing = last.own(
                            self, own, memory.passedAges, passedAges, containers, docker, asksDocker)
                    .after(last.ledger().of(self), now);
            return last.ledger()
                    .after(self, missing, members.peers(), facts.peers().gone());
        });
    }

    private GoneDecision gone(
            DiscoveredState state,
            HostOwners owners,
            LabelledServices labelled,
            List<PassedService> passed,
            GoneLedger ledger,
            Holdings holdings) {
        Set<NodeName> unanswered = facts.peers().unanswered();
        GoneNames before = memory.gone.names().orElse(GoneNames.NONE);
        List<Object> inputs = List.of(
                state,
                owners,
                labelled,
                passed,
                ledger,
                holdings,
                facts.drains(),
                unanswered,
                before,
                memory.gone.expired(now));
        return steps.of(
                GoneDecision.class,
                inputs,
                () -> GoneDecision.of(
                        new FleetCopies(state, owners, labelled, passed, holdings)
                                .input(files.registry(), facts.drains(), unanswered),
                        ledger,
                        before,
                        now));
    }

    private NodeMoves moves(FleetOffers offers) {
        KnownHops hops = facts.links().hops();
        Instant time = memory.moves.isAtRest() ? Instant.EPOCH : now;
        return steps.of(
                NodeMoves.class,
                List.of(files, offers.routes(), hops, time),
                () -> memory.moves.after(files, offers.routes(), hops, now));
    }

    /** HAProxy refuses a file that names a missing copy of the authorities, so there is no PROXY hop without that copy. */
    private HopChoices choices(NodeMoves moves) {
        boolean lacksCopy = NodeAuthorities.isWanted(files.settings(), moves.hops())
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

    private HolderStep holders(HopChoices choices, FleetOffers offers, NodeStates nodes, GoneLedger ledger) {
        FleetContenders contenders = new FleetContenders(
                members.self(),
                files.registry(),
                choices.offers(),
                offers.containers(),
                nodes,
                ledger,
                facts.own().docker().flatMap(NodeContainers::states));
        return memory.holders.after(
                facts,
                members,
                contenders,
                memory.state.map(last -> last.files().registry()),
                steps);
    }

    private HostOwners owners(
            HopChoices choices, FleetOffers offers, NodeStates nodes, GoneLedger ledger, Holdings holdings) {
        long forgotten = steps.of(GoneRoutes.class, List.of(choices), () -> GoneRoutes.of(choices.offers()))
                .forgotten(now);
        return steps.of(
                HostOwners.class,
                List.of(files, choices.offers(), offers.containers(), nodes, forgotten, ledger.missing(), holdings),
                () -> HostOwners.of(
                        files.registry(), choices.offers(), offers.containers(), nodes, ledger, holdings, now));
    }

    private LabelledServices labelled(FleetOffers offers, HostOwners owners, Holdings holdings, GoneLedger ledger) {
        KnownContainers known = KnownContainers.binding(
                offers.containers(), memory.ports, facts.own().freePorts());
        return steps.of(
                LabelledServices.class,
                List.of(files, known, owners, holdings, ledger.missing()),
                () -> LabelledServices.of(
                        files, members.self(), known, owners.ownership(), holdings, ledger.stopping()));
    }

    private DiscoveredState state(
            LabelledServices labelled,
            NodeMoves moves,
            HopChoices choices,
            HostOwners owners,
            OwnOffers own,
            ServiceTurns turns) {
        SharedServices.Input known = new SharedServices.Input(
                moves.offers(), own.containers(), choices.known(), facts.own().authorities(), turns.nodes());
        return steps.of(DiscoveredState.class, List.of(labelled.files(), choices, owners, known, turns), () -> {
            Registry registry = labelled.files().registry();
            SharedRoutes routes = SharedRoutes.of(owners.routes(), owners.ownership(), registry);
            SharedServices shared = turns.addTo(
                    SharedServices.of(files.settings(), registry, known, choices, routes), labelled.names());
            return DiscoveredState.of(labelled.files(), known, choices, shared, memory.state, now);
        });
    }

    private PassedRouting passed(
            Optional<OwnNames> ownNames,
            FleetOffers offers,
            HostOwners owners,
            LabelledServices labelled,
            HopChoices choices,
            Holdings holdings) {
        Set<DrainTarget> drained =
                facts.drains().all().stream().map(Drain::target).collect(Collectors.toSet());
        Outages outages = new Outages(
                drained,
                facts.links().dead().keySet(),
                facts.passing().portTests().silent(),
                owners.waiting(),
                holdings);
        Optional<PassedOffers> dated =
                Optional.ofNullable(offers.routes().get(members.self())).map(NodeOffers::passed);
        Configuration all = labelled.files();
        Set<String> former = facts.peers().formerNodes();
        return steps.of(
                PassedRouting.class, List.of(ownNames, dated, all, choices, facts.passing(), outages, former), () -> {
                    ClaimAges ages = ClaimAges.restored(dated.orElse(PassedOffers.NONE));
                    // A host that a container has won by outrider.http is not passed through, like one of
                    // services.yaml.
                    boolean taken = ages.claims().stream()
                            .anyMatch(claim -> labelled.hasService(claim.name().host()));
                    Optional<OwnNames> names = taken
                            ? facts.own().traefik().map(reading -> PassedNames.own(reading, all, resolved()))
                            : ownNames;
                    return PassedRouting.decide(
                            names,
                            ages,
                            PassedNames.fleet(all.registry(), choices, outages).closedTo(former),
                            facts.passing(),
                            now);
                });
    }

    private List<PassedService> passedServices(PassedRouting passed, DiscoveredState state) {
        Supplier<Passed> named = () ->
                new Passed(PassedService.all(passed.copies(), state.running().registry(), members.self()));
        return steps.of(Passed.class, List.of(passed, state), named).services();
    }

    private SharedChallenges challenges(HopChoices choices) {
        Optional<EdgeAdvice> traefik = facts.own().traefik().map(TraefikReading::advice);
        return steps.of(
                SharedChallenges.class,
                List.of(files, traefik, choices),
                () -> SharedChallenges.of(files.settings(), traefik, choices));
    }
}
