package org.bolabaden.outrider.features.fleet.discovery;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChangeEvents;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopToPeerEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.hops.TraefikHopRemedies;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.PeerTraefikUrlValidator;
import org.bolabaden.outrider.features.fleet.discovery.services.AccessControlMismatch;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.features.fleet.discovery.services.FleetWideRoute;
import org.bolabaden.outrider.features.fleet.discovery.services.HealthCheckRateLimit;
import org.bolabaden.outrider.features.fleet.discovery.services.RefusedPeerRoute;
import org.bolabaden.outrider.features.fleet.discovery.services.RejectedHostClaimHandler;
import org.bolabaden.outrider.features.fleet.discovery.services.RouteEvents;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The running configuration, the inputs from which discovery made it, and what follows for the checks. Immutable and
 * pure.
 *
 * @param configured the configuration in the user's files, with the services of Outrider's own labels
 * @param input discovery's knowledge of the nodes at that time
 * @param shared the services that were made from both
 * @param copies the discovered backends
 * @param watched those of them for which the user wrote no check
 * @param minIntervals the least time between two checks of a healthy backend, by its service
 */
public record ConfigWithDiscoveredServices(
        Configuration configured,
        DiscoveredServicesMergeResult.Input input,
        HopChoices choices,
        DiscoveredServicesMergeResult shared,
        Configuration running,
        List<DiscoveredBackend> copies,
        List<DiscoveredBackend> watched,
        Map<ServiceName, Duration> minIntervals) {

    /**
     * Puts the discovered routes into force.
     *
     * @param before the previous state, whose running configuration is reused if it is equal
     */
    public static ConfigWithDiscoveredServices of(
            Configuration configured,
            DiscoveredServicesMergeResult.Input input,
            HopChoices choices,
            DiscoveredServicesMergeResult shared,
            Optional<ConfigWithDiscoveredServices> before,
            Instant now) {
        Configuration running = running(configured, shared.registry(), before, now);
        List<DiscoveredBackend> copies = DiscoveredBackend.all(shared, input.containers());
        return new ConfigWithDiscoveredServices(
                configured,
                input,
                choices,
                shared,
                running,
                copies,
                copies.stream().filter(DiscoveredBackend::hasDefaultCheck).toList(),
                HealthCheckRateLimit.of(shared.routes(), configured.registry().discovery(), choices.self())
                        .min());
    }

    /** A configuration is dated when it changes, so that a later one is recognised by its time. */
    private static Configuration running(
            Configuration configured, Registry all, Optional<ConfigWithDiscoveredServices> before, Instant now) {
        if (before.isEmpty()) {
            return all.equals(configured.registry())
                    ? configured
                    : new Configuration(configured.settings(), all, configured.at());
        }
        Configuration last = before.get().running();
        boolean same =
                before.get().configured().equals(configured) && last.registry().equals(all);
        return same ? last : new Configuration(configured.settings(), all, now);
    }

    /** Returns the state of a node without discovery. */
    public static ConfigWithDiscoveredServices ofFiles(Configuration configured) {
        return of(
                configured,
                new DiscoveredServicesMergeResult.Input(
                        Map.of(), Map.of(), HopProbeSnapshot.NOTHING, "", AbsentNodes.ALL_ALIVE),
                HopChoices.of(configured.settings(), configured.registry(), Map.of(), HopProbeSnapshot.NOTHING),
                new DiscoveredServicesMergeResult(List.of(), List.of(), List.of(), configured.registry()),
                Optional.empty(),
                configured.at());
    }

    /** Returns the least time between two checks of a healthy backend, or empty if its own interval holds. */
    public Optional<Duration> minInterval(BackendId backend) {
        return Optional.ofNullable(minIntervals.get(backend.service()));
    }

    /** Returns the events for the routes, owners and hops that have changed since an earlier state. */
    public Stream<Event> eventsSince(ConfigWithDiscoveredServices before) {
        List<Event> events = new ArrayList<>(RouteEvents.between(before.shared.routes(), shared.routes()));
        AccessControlMismatch.events(before.shared.routes(), shared.routes()).forEach(events::add);
        new ClosedCopyDiagnostics(this)
                .eventsSince(new ClosedCopyDiagnostics(before))
                .forEach(events::add);
        HopChangeEvents.between(before.hops(), hops()).forEach(events::add);
        events.addAll(RouteEvents.moved(before.shared.refused(), shared.refused()));
        return events.stream();
    }

    /** Returns the names whose clients reach different containers depending on the node. */
    public Stream<Cause> causes(Instant now) {
        return new InconsistentRoutingDiagnostics(self(), this, now).all();
    }

    /**
     * Returns what gets a request such as {@code example.org/api} at this node, or empty if no router takes it.
     *
     * @param localOnly the routers of this node that are not shared
     */
    public Optional<RequestDestination> destination(List<LocalOnlyRouter> localOnly, String asked) {
        return new RequestRouterMatcher(this, localOnly, RouteLookupRequest.of(asked)).destination();
    }

    NodeName self() {
        return choices.self();
    }

    List<HopToPeerEntryPoint> hops() {
        return choices.entryPoints().map(choices::to).toList();
    }

    /**
     * Returns why the hop keeps this node's clients from a running copy on another node; empty if it keeps them from none.
     * A site that this node refuses for that reason is down here.
     *
     * @param expected tells whether this node should serve a node's copy of a host
     */
    public Optional<Cause> hopFault(BiPredicate<NodeName, String> expected) {
        Stream<String> ofNodes = hops().stream()
                .filter(hop -> hop.kind() == HopToPeerEntryPoint.Kind.NONE)
                .filter(hop -> Objects.requireNonNull(choices.routesByNode().get(hop.node())).routes().stream()
                        .filter(route -> route.gone().isEmpty()
                                && route.variant(hop.scheme()).isPresent())
                        .anyMatch(
                                route -> expected.test(hop.node(), route.host().text())))
                .map(HopToPeerEntryPoint::reason);
        List<RefusedPeerRoute> refused = shared.unserved().stream()
                .filter(route -> route.byHop() && hasCopy(route.requests().host(), expected))
                .toList();
        List<String> down = refused.stream()
                .map(route -> route.requests().host().text())
                .distinct()
                .toList();
        return Stream.concat(
                        ofNodes, refused.stream().map(route -> route.requests().host() + ": " + route.reason()))
                .findFirst()
                .map(why -> Cause.of(
                                CauseKind.HOP,
                                "",
                                "this node does not serve all sites of the other nodes",
                                why,
                                "Run 'outrider discovered' to see how requests are forwarded to each node, and the host names that are not served here.")
                        .as(down.isEmpty() ? Condition.TROUBLE : Condition.DOWN, down));
    }

    private boolean hasCopy(ClaimedHost host, BiPredicate<NodeName, String> expected) {
        return choices.routesByNode().entrySet().stream()
                .filter(node -> !node.getKey().equals(self()) && expected.test(node.getKey(), host.text()))
                .flatMap(node -> node.getValue().routes().stream())
                .anyMatch(route -> route.gone().isEmpty() && route.host().equals(host));
    }

    /** Returns the backends of known routes whose owners have changed. Their next regular check may be far off. */
    public Stream<BackendId> movedSince(ConfigWithDiscoveredServices before) {
        Map<ServiceName, FleetWideRoute> earlier =
                before.shared.routes().stream().collect(Collectors.toMap(FleetWideRoute::name, route -> route));
        return shared.routes().stream()
                .filter(route ->
                        !earlier.getOrDefault(route.name(), route).owners().equals(route.owners()))
                .flatMap(route -> before.running.registry().service(route.name()).stream())
                .flatMap(service -> service.backends().stream())
                .map(Backend::id);
    }

    /**
     * Builds discovery's status for the operator.
     *
     * @param localOnly the routers of this node that no hop can share
     * @param fault why this node's Traefik cannot be read now
     * @param remedies the remedies for the settings of this node's Traefik; empty if it was never read
     * @param moreRemedies further remedies
     */
    public DiscoveryStatus status(
            List<LocalOnlyRouter> localOnly,
            Optional<String> fault,
            Optional<TraefikHopRemedies> remedies,
            List<String> moreRemedies) {

        Map<NodeName, Integer> routeCounts = new TreeMap<>();
        choices.routesByNode()
                .forEach((node, routes) -> routeCounts.put(node, (int) routes.routes().stream()
                        .filter(route -> route.gone().isEmpty())
                        .count()));
        List<String> refused = choices.nodes().peers().isEmpty()
                ? List.of()
                : new PeerTraefikUrlValidator(
                                configured.settings(),
                                configured.registry(),
                                input.hops().resolved())
                        .refusals(input.routesByNode());
        return new DiscoveryStatus(
                true,
                Stream.concat(
                                localOnly.stream(),
                                new RejectedHostClaimHandler(self(), shared.routes(), shared.refused())
                                        .localOnly(choices.own()
                                                .map(NodeRoutes::routes)
                                                .orElse(List.of())))
                        .toList(),
                fault,
                routeCounts,
                Stream.of(remedies.map(traefik -> traefik.lines(choices)).orElse(List.of()), refused, moreRemedies)
                        .flatMap(List::stream)
                        .toList(),
                hops(),
                shared.unserved(),
                refused);
    }
}
