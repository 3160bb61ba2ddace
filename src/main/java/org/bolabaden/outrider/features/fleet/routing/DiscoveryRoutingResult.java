package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.LocalOnlyRouterNotes;
import org.bolabaden.outrider.features.fleet.discovery.RequestDestination;
import org.bolabaden.outrider.features.fleet.discovery.TlsPassthroughDiscoveryAdapter;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.discovery.hops.AcmeChallengeRelayStatus;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeMoveDiagnostics;
import org.bolabaden.outrider.features.fleet.discovery.hops.TraefikHopRemedies;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.services.AccessControlMismatch;
import org.bolabaden.outrider.features.fleet.discovery.services.RouteEvents;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices.NotReached;
import org.bolabaden.outrider.features.fleet.docker.faults.AuthServerRemedy;
import org.bolabaden.outrider.features.fleet.docker.services.PeerContainers;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimOutcome;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The details of a decision on a node with discovery: what its stage has to do, and what the operator is told.
 * Immutable.
 */
public final class DiscoveryRoutingResult {

    private final FleetRoutingInput input;
    private final ConfigWithDiscoveredServices discovered;
    private final ServicesFromOutriderLabels labelled;

    private final PassthroughRouting passthrough;
    private final AcmeChallengeRelayStatus challenges;
    private final List<RouteClaimOutcome> ownCopies;
    private final SavedRouting saved;
    private final PreviousRoutingState previous;

    DiscoveryRoutingResult(
            FleetRoutingInput input,
            ConfigWithDiscoveredServices discovered,
            ServicesFromOutriderLabels labelled,
            PassthroughRouting passthrough,
            AcmeChallengeRelayStatus challenges,
            List<RouteClaimOutcome> ownCopies,
            SavedRouting saved,
            PreviousRoutingState previous) {
        this.input = input;
        this.discovered = discovered;
        this.labelled = labelled;

        this.passthrough = passthrough;
        this.challenges = challenges;
        this.ownCopies = ownCopies;
        this.saved = saved;
        this.previous = previous;
    }

    FleetRoutingInput input() {
        return input;
    }

    ConfigWithDiscoveredServices state() {
        return discovered;
    }

    public PassthroughRouting passthrough() {
        return passthrough;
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
    Stream<Event> events(Optional<DiscoveryRoutingResult> before, PreviousRoutingState earlier) {
        return Stream.of(
                        before.filter(last -> !last.discovered.equals(discovered)).stream()
                                .flatMap(last -> discovered.eventsSince(last.discovered)),
                        previous.holders.reporter().flatMap(now -> now.eventsSince(earlier.holders.stored())))
                .flatMap(Function.identity());
    }

    Stream<Fault> faults() {
        return Stream.concat(
                RouteEvents.contests(discovered.shared().routes()),
                labelled.contests().faults());
    }

    /** Returns the events for the names that this decision has found lost, back, removed or forgotten. */
    Stream<Event> goneEvents() {
        return previous.gone.events().events().stream();
    }

    /** Returns the causes about gone names, owners, taken ports and moved nodes for the overview. */
    List<Cause> causes(Instant now) {
        return Stream.of(
                        labelled.contests().causes().stream(),
                        discovered.causes(now),
                        new LocalOnlyRouterNotes(discovered, localOnly()).notes(),
                        new UnclosedFailoverConnectionWarnings(
                                        discovered.running(), passthrough, previous.holders.holders())
                                .causes(),
                        previous.holders.reporter().flatMap(holders -> holders.causes(now)),
                        previous.gone.names().stream().flatMap(gone -> gone.causes()),
                        labelled.taken().stream().map(port -> port.cause()),
                        NodeMoveDiagnostics.of(previous.moves, now),
                        FleetSizeLimit.of(discovered.copies().size()
                                        + passthrough.copies().size())
                                .stream())
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns the labels of Outrider's own that give no working service on this node, with the reasons. */
    List<NotReached> notReached() {
        return Stream.of(
                        input.own().docker().stream().flatMap(seen -> seen.notReached().stream()),
                        new PeerContainers(input.peers().containers()).refused().stream(),
                        labelled.notReached().stream())
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /**
     * Returns why names that this node asks for have no working router in its Traefik, or no service by Outrider's
     * labels.
     */
    List<SiteRequestPathFault> labelFaults() {
        NodeName self = discovered.choices().self();
        Optional<String> address = Optional.ofNullable(
                        input.configured().registry().nodes().get(self))
                .flatMap(Node::address);
        Stream<SiteRequestPathFault> ofOwnLabels = input.own().docker().stream()
                .flatMap(seen -> seen.notReached().stream())
                .map(label -> label.fault(self, address));
        return Stream.concat(previous.faults.at(input.now()).stream(), ofOwnLabels)
                .toList();
    }

    /** Returns the names of the services that containers have by Outrider's own labels. */
    Set<String> labelledServices() {
        return labelled.names();
    }

    /** Returns the containers that run on this node; none if Docker is not read. */
    List<Container> containers() {
        return input.own().docker().map(LocalPublishedServices::running).orElse(List.of());
    }

    /** Returns the services whose copies have access middlewares of the same kinds, but with other names. */
    public Set<ServiceName> accessControlMismatches() {
        return AccessControlMismatch.among(discovered.shared().routes())
                .map(mismatch -> mismatch.route().name())
                .collect(Collectors.toSet());
    }

    /**
     * Returns how Traefik would reach an auth server on the request path to the host, if its address has a container's
     * name.
     */
    public Optional<String> authServerRemedy(String host) {
        Registry registry = input.configured().registry();
        Optional<String> address = Optional.ofNullable(registry.nodes()
                        .get(registry.nameOf(input.configured().settings().node())))
                .flatMap(Node::address)
                .filter(HostName::isAddress);
        return input.own()
                .traefik()
                .flatMap(read -> new AuthServerRemedy(containers(), read.config(), address).remedyFor(host));
    }

    /** Returns the routers of this node that no other node serves. */
    List<LocalOnlyRouter> localOnly() {
        return TlsPassthroughDiscoveryAdapter.localOnly(previous.own.traefik().localOnly(), passthrough);
    }

    /** Returns the remedies for the settings of this node's Traefik; empty if it was never read. */
    Optional<TraefikHopRemedies> remedies() {
        return input.own().traefik().map(TraefikPollResult::remedies);
    }

    /** Returns what gets a request such as {@code example.org/api} at this node, or empty if no router takes it. */
    Optional<RequestDestination> destination(String request) {
        return discovered.destination(previous.own.traefik().localOnly(), request);
    }

    /**
     * Tells of the {@code one-at-a-time} names with several copies whose connections this node cannot end when the turn
     * passes. Pure.
     */
    record UnclosedFailoverConnectionWarnings(
            Configuration running, PassthroughRouting passthrough, HolderOutcome holders) {
        Stream<Cause> causes() {
            return holders.byPlace().entrySet().stream()
                    .filter(held -> held.getValue().copyPolicy().standsIn()
                            && held.getValue().order().size() > 1)
                    .map(Map.Entry::getKey)
                    .sorted()
                    .flatMap(place -> why(place).map(why -> cause(place, why)).stream())
                    .collect(Collectors.toMap(Cause::key, cause -> cause, (first, _) -> first, TreeMap::new))
                    .values()
                    .stream();
        }

        private Optional<String> why(ClaimedPlace place) {
            return switch (place.kind()) {
                case PORT -> Optional.empty();
                case PASSED -> PassthroughName.of(place).flatMap(passthrough::whyLasting);
                case SITE -> Optional.of("with outrider.http, the proxy connects straight to the copy's port");
                case ROUTE ->
                    running.registry().services().values().stream()
                            .filter(service -> service.copyPolicy().standsIn()
                                    && ClaimedPlace.of(service).equals(place))
                            .filter(service -> !service.route().orElseThrow().routers().stream()
                                    .allMatch(router -> canEnd(service, router)))
                            .findFirst()
                            .map(_ -> "Outrider can close them only if HAProxy forwards them with the"
                                    + " PROXY protocol, which needs the template builtin:haproxy-tcp and"
                                    + " haproxy.socket in watcher.yaml,"
                                    + " and all nodes in Traefik's proxyProtocol.trustedIPs");
            };
        }

        private boolean canEnd(Service service, HopRouterSettings router) {
            return running.settings().haproxy().socket().isPresent()
                    && router.hopKind() != HopRouterSettings.HopKind.HEADERS
                    && running.registry()
                            .hopConfig()
                            .listener()
                            .filter(listener -> !service.hasLocal() || listener.leadsBack(router))
                            .isPresent();
        }

        private static Cause cause(ClaimedPlace place, String why) {
            boolean tcp = place.kind() == ClaimedPlace.Kind.PASSED;
            return Cause.of(
                            CauseKind.LASTING_SESSIONS,
                            place.host(),
                            (tcp ? "connections to " : "WebSockets of ") + place.host()
                                    + " at this node can outlast a failover",
                            why,
                            "Restart the previously active copy after a failover"
                                    + (tcp
                                            ? ", or give it a port with the label outrider.tcp."
                                            : place.isByOwnLabel()
                                                    ? ", or give it a router with Traefik's labels."
                                                    : "."))
                    .as(Condition.WELL);
        }
    }
}
