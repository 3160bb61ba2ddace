package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Node;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.fleet.discovery.RequestDestination;
import org.bolabaden.outrider.fleet.discovery.TlsPassthroughDiscoveryAdapter;
import org.bolabaden.outrider.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.fleet.discovery.hops.AcmeChallengeRelayStatus;
import org.bolabaden.outrider.fleet.discovery.hops.NodeMoveDiagnostics;
import org.bolabaden.outrider.fleet.discovery.hops.TraefikHopRemedies;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.discovery.services.AccessControlMismatch;
import org.bolabaden.outrider.fleet.discovery.services.UndeclaredPoolWarnings;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices.NotReached;
import org.bolabaden.outrider.fleet.docker.faults.AuthServerRemedy;
import org.bolabaden.outrider.fleet.docker.services.HostNameLabelConflicts;
import org.bolabaden.outrider.fleet.docker.services.PeerContainers;
import org.bolabaden.outrider.fleet.gone.RouteClaimOutcome;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.Event;

/** The details of a decision on a node with discovery: what its stage has to do, and what the operator is told. Immutable. */
public final class DiscoveryRoutingResult {

    private final FleetRoutingInput facts;
    private final ConfigWithDiscoveredServices state;
    private final ServicesFromOutriderLabels labelled;
    private final UndeclaredPoolWarnings.Present served;
    private final PassthroughRouting passed;
    private final AcmeChallengeRelayStatus challenges;
    private final List<RouteClaimOutcome> ownCopies;
    private final SavedRouting saved;
    private final PreviousRoutingState memory;

    DiscoveryRoutingResult(
            FleetRoutingInput facts,
            ConfigWithDiscoveredServices state,
            ServicesFromOutriderLabels labelled,
            UndeclaredPoolWarnings.Present served,
            PassthroughRouting passed,
            AcmeChallengeRelayStatus challenges,
            List<RouteClaimOutcome> ownCopies,
            SavedRouting saved,
            PreviousRoutingState memory) {
        this.facts = facts;
        this.state = state;
        this.labelled = labelled;
        this.served = served;
        this.passed = passed;
        this.challenges = challenges;
        this.ownCopies = ownCopies;
        this.saved = saved;
        this.memory = memory;
    }

    FleetRoutingInput facts() {
        return facts;
    }

    ConfigWithDiscoveredServices state() {
        return state;
    }

    public PassthroughRouting passed() {
        return passed;
    }

    List<RouteClaimOutcome> ownCopies() {
        return ownCopies;
    }

    AcmeChallengeRelayStatus challenges() {
        return challenges;
    }

    /** Returns what has to be on the disk for the next process. */
    public SavedRouting saved() {
        return saved;
    }

    /** Returns the events for what has changed since an earlier decision, or since the state was saved. */
    Stream<Event> events(Optional<DiscoveryRoutingResult> before, PreviousRoutingState remembered) {
        return Stream.concat(
                routeEvents(before, remembered),
                memory.holders.findings().flatMap(now -> now.eventsSince(remembered.holders.ledger())));
    }

    private Stream<Event> routeEvents(Optional<DiscoveryRoutingResult> before, PreviousRoutingState remembered) {
        HostNameLabelConflicts contested =
                before.map(last -> last.labelled.contests()).orElse(HostNameLabelConflicts.NONE);
        if (before.filter(last -> last.state.equals(state)
                        && last.labelled.pools().equals(labelled.pools())
                        && last.memory.gone.ledger().equals(memory.gone.ledger()))
                .isPresent()) {
            return labelled.contests().since(contested);
        }
        return Stream.of(
                        before.stream().flatMap(last -> state.eventsSince(last.state)),
                        remembered.pools.events(served),
                        labelled.contests().since(contested))
                .flatMap(Function.identity());
    }

    /** Returns the events for the names that this decision has found lost, back, removed or forgotten. */
    Stream<Event> goneEvents() {
        return memory.gone.events().news().stream();
    }

    /** Returns the findings on gone names, owners, pools, taken ports and moved nodes for the verdict. */
    List<Cause> causes(Instant now) {
        return Stream.of(
                        labelled.contests().causes(now).stream(),
                        state.causes(now),
                        new UnclosedFailoverConnectionWarnings(state.running(), passed, memory.holders.holdings())
                                .causes(now),
                        memory.holders.findings().flatMap(holders -> holders.causes(now)),
                        memory.gone.names().stream().flatMap(gone -> gone.causes(now)),
                        memory.pools.note(served, now).stream(),
                        labelled.taken().stream().map(port -> port.cause(now)),
                        NodeMoveDiagnostics.of(memory.moves, now),
                        FleetSizeLimit.of(
                                state.copies().size() + passed.copies().size(), now)
                                .stream())
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns the labels of Outrider's own that give no working service on this node, with the reasons. */
    List<NotReached> notReached() {
        return Stream.of(
                        facts.own().docker().stream().flatMap(seen -> seen.home().stream()),
                        new PeerContainers(facts.peers().containers()).refused().stream(),
                        labelled.notReached().stream())
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /** Returns why names that this node asks for have no working router in its Traefik, or no service by Outrider's labels. */
    List<SiteRequestPathFault> labelFaults() {
        NodeName self = state.choices().self();
        Optional<String> address =
                Optional.ofNullable(facts.files().registry().nodes().get(self)).flatMap(Node::address);
        Stream<SiteRequestPathFault> ofOwnLabels = facts.own().docker().stream()
                .flatMap(seen -> seen.home().stream())
                .map(label -> label.fault(self, address));
        return Stream.concat(memory.faults.at(facts.now()).stream(), ofOwnLabels)
                .toList();
    }

    /** Returns the names of the services that containers have by Outrider's own labels. */
    Set<String> labelledServices() {
        return labelled.names();
    }

    /** Returns the containers that run on this node; none if Docker is not read. */
    List<Container> containers() {
        return facts.own().docker().map(LocalPublishedServices::running).orElse(List.of());
    }

    /** Returns the services whose copies have guards of the same kinds, but with other names. */
    public Set<ServiceName> unlikeGuards() {
        return AccessControlMismatch.among(state.shared().routes())
                .map(copies -> copies.route().name())
                .collect(Collectors.toSet());
    }

    /** Returns how Traefik would reach a login server on the way to the host, if its address has a container's name. */
    public Optional<String> loginRemedy(String host) {
        Registry files = facts.files().registry();
        Optional<String> address = Optional.ofNullable(
                        files.nodes().get(files.nameOf(facts.files().settings().node())))
                .flatMap(Node::address)
                .filter(HostName::isAddress);
        return facts.own()
                .traefik()
                .flatMap(read -> new AuthServerRemedy(containers(), read.config(), address).remedyFor(host));
    }

    /** Returns the routers of this node that no other node serves. */
    List<LocalOnlyRouter> home() {
        return TlsPassthroughDiscoveryAdapter.home(memory.own.traefik().home(), passed);
    }

    /** Returns the advice on the settings of this node's Traefik; empty if it was never read. */
    Optional<TraefikHopRemedies> advice() {
        return facts.own().traefik().map(TraefikPollResult::advice);
    }

    /** Returns what gets a request such as {@code example.org/api} at this node, or empty if no router takes it. */
    Optional<RequestDestination> taker(String asked) {
        return state.taker(memory.own.traefik().home(), asked);
    }
}
