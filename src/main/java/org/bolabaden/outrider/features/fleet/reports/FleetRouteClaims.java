package org.bolabaden.outrider.features.fleet.reports;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReservation;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.gone.GoneNote;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim.AccessControl;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim.Requester;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim.Requests;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim.Sharing;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim.Source;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.jspecify.annotations.Nullable;

/**
 * The one place where routes, passthrough names and containers with Outrider's labels become {@link RouteClaim}s. Pure.
 *
 * @param all the stopped ones included: node by node those of Traefik, and then those of Outrider's labels
 * @param routes the route behind each claim of an HTTP router
 */
public record FleetRouteClaims(List<RouteClaim> all, Map<RouteClaim, NodeRoute> routes) {

    public static FleetRouteClaims of(
            Map<NodeName, NodeRoutes> traefik, Map<NodeName, List<PublishedPortService>> containers) {
        List<RouteClaim> all = new ArrayList<>();
        Map<RouteClaim, NodeRoute> routes = new LinkedHashMap<>();
        traefik.forEach((node, nodeRoutes) -> {
            for (NodeRoute route : nodeRoutes.routes()) {
                all.add(ofRoute(node, route));
                routes.putIfAbsent(all.getLast(), route);
            }
            nodeRoutes.passthrough().claims().forEach(name -> all.add(ofPassthrough(node, name)));
            nodeRoutes.passthrough().stopped().forEach(name -> all.add(ofStopped(node, name)));
        });
        containers.forEach((node, published) -> published.forEach(container -> all.add(ofLabel(node, container))));
        return new FleetRouteClaims(List.copyOf(all), routes);
    }

    /** Returns the claims of one node. */
    public static FleetRouteClaims of(
            NodeName node, Optional<NodeRoutes> traefik, List<PublishedPortService> containers) {
        return of(traefik.map(routes -> Map.of(node, routes)).orElse(Map.of()), Map.of(node, containers));
    }

    /** Returns how many of the stopped claims are over by now. A claim ends so without any report from its node. */
    public long forgotten(Instant now) {
        return all.stream()
                .filter(claim -> !claim.runs() && claim.source() != Source.OUTRIDER)
                .filter(claim ->
                        StoppedContainerClaimRetention.isOver(claim.gone().orElseThrow(), now))
                .count();
    }

    public Optional<NodeRoute> route(RouteClaim claim) {
        return Optional.ofNullable(routes.get(claim));
    }

    private static RouteClaim ofRoute(NodeName node, NodeRoute route) {
        Map<EntryPointScheme, Integer> priorities = new EnumMap<>(EntryPointScheme.class);
        route.variants().forEach((scheme, router) -> priorities.put(scheme, router.priority()));
        String host = route.host().text();
        boolean all = route.whole() || Rule.asWritten(route.rule()).reach(host) == RuleHostCoverage.ALL;
        return new RouteClaim(
                route.host(),
                0,
                node,
                route.key(),
                Requester.router(Source.TRAEFIK, route.router(), route.application()),
                new Requests(route.rule(), all, route.whole(), priorities),
                route.access(),
                route.copyPolicy(),
                Sharing.SHARED,
                route.since(),
                route.gone());
    }

    private static RouteClaim ofLabel(NodeName node, PublishedPortService container) {
        return new RouteClaim(
                new ClaimedHost(container.place().host()),
                container.port(),
                node,
                container.key(),
                Requester.label(container.section(), container.name(), container.project()),
                Requests.ALL,
                AccessControl.NONE,
                container.copyPolicy(),
                Sharing.SHARED,
                container.since(),
                container.gone());
    }

    private static RouteClaim ofPassthrough(NodeName node, PassthroughRoute name) {
        Sharing unshared = name.state() == PassthroughRoute.State.OWN ? Sharing.LOCAL_ONLY : Sharing.CLOSED;
        AccessControl access = name.isProtected() ? AccessControl.OF_CONNECTIONS : AccessControl.NONE;
        return new PassthroughClaimBuilder(node, name.name(), name.kind(), name.router(), name.priority())
                .claim(access, name.copyPolicy(), name.isShared() ? Sharing.SHARED : unshared, name.since(), null);
    }

    private static RouteClaim ofStopped(NodeName node, PassthroughReservation name) {
        return new PassthroughClaimBuilder(node, name.name(), name.kind(), "", name.priority())
                .claim(AccessControl.OF_CONNECTIONS, CopyPolicy.UNSAID, Sharing.CLOSED, name.since(), name.gone());
    }

    /**
     * Returns the claim of a passthrough name whose router has gone. It has left its node's report, and only a gone
     * note has it.
     */
    public RouteClaim ofGone(NodeName node, GoneNote note) {
        RouteClaimKey key = note.key();
        String id = key.id();
        Instant since = all.stream()
                .filter(one ->
                        !one.runs() && one.node().equals(node) && one.id().equals(id))
                .map(RouteClaim::since)
                .findFirst()
                .orElse(note.since());
        return new PassthroughClaimBuilder(
                        node,
                        new PassthroughName(key.host(), key.port()),
                        PassthroughRoute.Kind.TCP,
                        key.requester(),
                        0)
                .claim(AccessControl.NONE, CopyPolicy.UNSAID, Sharing.SHARED, since, note.since());
    }

    private record PassthroughClaimBuilder(
            NodeName node, PassthroughName name, PassthroughRoute.Kind kind, String router, int priority) {

        RouteClaim claim(
                AccessControl access, CopyPolicy copyPolicy, Sharing sharing, Instant since, @Nullable Instant gone) {
            Source source = kind == PassthroughRoute.Kind.TCP ? Source.TCP_ROUTER : Source.CLIENT_CERTIFICATE;
            return new RouteClaim(
                    new ClaimedHost(name.host()),
                    name.port(),
                    node,
                    name.toString(),
                    Requester.router(source, router, "router " + router),
                    new Requests("", true, true, Map.of(EntryPointScheme.HTTPS, priority)),
                    access,
                    copyPolicy,
                    sharing,
                    since,
                    Optional.ofNullable(gone));
        }
    }
}
