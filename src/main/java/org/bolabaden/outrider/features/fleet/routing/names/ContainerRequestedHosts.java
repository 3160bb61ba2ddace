package org.bolabaden.outrider.features.fleet.routing.names;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughStatus;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.features.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/** Lists the names and ports that containers ask for, on all nodes, with what the decision has refused. Pure. */
public final class ContainerRequestedHosts {

    private final HopChoices hops;
    private final FleetExposure exposure;
    private final ServicesFromOutriderLabels labelled;
    private final Map<String, List<RejectedHostNameClaim>> refusedByHost;
    private final Map<PassthroughName, PassthroughStatus> passthrough;

    public ContainerRequestedHosts(
            HopChoices hops,
            FleetExposure exposure,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            List<PassthroughStatus> passthrough) {
        this.hops = hops;
        this.exposure = exposure;
        this.labelled = labelled;
        this.refusedByHost = owners.ownership().refused().stream()
                .collect(Collectors.groupingBy(refusal -> refusal.claim().host().text()));
        this.passthrough = passthrough.stream().collect(Collectors.toMap(PassthroughStatus::name, name -> name));
    }

    static int port(EntryPointScheme scheme) {
        return scheme == EntryPointScheme.HTTPS ? RequestedNames.HTTPS : RequestedNames.HTTP;
    }

    /**
     * Returns the rows for the {@link RequestedNames}.
     *
     * @param traefik this node's Traefik; until it was read, the routes that an earlier process saved stand for it
     */
    public Stream<RequestedName> all(FleetRouteClaims claims, Optional<TraefikConfig> traefik) {
        NodeName self = hops.self();
        TraefikEntryPointNames clients = hops.own().map(NodeRoutes::entryPoints).orElse(TraefikEntryPointNames.UNKNOWN);
        return Stream.of(
                        traefik.stream()
                                .flatMap(config ->
                                        new RouterRequestedHosts(self, config, clients).all(this::refusalOfOwn)),
                        hops.routesByNode().entrySet().stream()
                                .filter(node ->
                                        traefik.isEmpty() || !node.getKey().equals(self))
                                .flatMap(node -> ofTraefik(node.getKey(), node.getValue(), claims)),
                        rows(claims, claim -> claim.source() == RouteClaim.Source.OUTRIDER))
                .flatMap(Function.identity());
    }

    private Optional<String> refusalOfOwn(Router router, String host) {
        return hops.own().stream()
                .flatMap(own -> refusedByHost.containsKey(host) ? own.routes().stream() : Stream.empty())
                .filter(route ->
                        route.host().text().equals(host) && route.router().equals(router.shortName()))
                .flatMap(route -> refusal(hops.self(), host, route.rule()).stream())
                .findFirst();
    }

    private Optional<String> refusal(NodeName node, String host, String rule) {
        return refusedByHost.getOrDefault(host, List.of()).stream()
                .filter(refusal -> refusal.claim().node().equals(node)
                        && refusal.claim().requests().rule().equals(rule))
                .map(RejectedHostNameClaim::reason)
                .findFirst();
    }

    private Stream<RequestedName> ofTraefik(NodeName node, NodeRoutes routes, FleetRouteClaims claims) {
        Stream<RequestedName> localOnly = routes.localOnly().stream()
                .flatMap(router -> router.schemes().stream()
                        .map(scheme -> new RequestedName(
                                router.host().text(),
                                port(scheme),
                                RequestedName.Source.HTTP_ROUTER,
                                Optional.of(node),
                                "for " + router.host(),
                                Optional.of(localOnlyReason(node)))));
        return Stream.of(
                        rows(claims, claim -> claim.node().equals(node) && claim.source() == RouteClaim.Source.TRAEFIK),
                        localOnly,
                        rows(claims, claim -> claim.node().equals(node) && claim.isPassthrough()))
                .flatMap(Function.identity());
    }

    private static String localOnlyReason(NodeName node) {
        return node + " keeps this route local only, so other nodes do not serve it;" + " 'outrider discovered' on "
                + node + " says why";
    }

    private Stream<RequestedName> rows(FleetRouteClaims claims, Predicate<RouteClaim> filter) {
        return claims.all().stream().filter(filter.and(RouteClaim::runs)).flatMap(this::rows);
    }

    private Stream<RequestedName> rows(RouteClaim claim) {
        RequestedName.Source source = switch (claim.source()) {
            case TRAEFIK, CLIENT_CERTIFICATE -> RequestedName.Source.HTTP_ROUTER;
            case TCP_ROUTER -> RequestedName.Source.TCP_ROUTER;
            case OUTRIDER -> RequestedName.Source.OWN_LABEL;
        };
        String requester = claim.requester().name();
        Optional<String> refusal = refusal(claim);
        return ports(claim)
                .map(port -> new RequestedName(
                        claim.host().text(), port, source, Optional.of(claim.node()), requester, refusal));
    }

    /** Returns the ports at which the claim's clients arrive. */
    static Stream<Integer> ports(RouteClaim claim) {
        if (claim.source() == RouteClaim.Source.TRAEFIK) {
            return claim.requests().priorities().keySet().stream().map(ContainerRequestedHosts::port);
        }
        return claim.port() > 0 ? Stream.of(claim.port()) : Stream.of(RequestedNames.HTTP, RequestedNames.HTTPS);
    }

    private Optional<String> refusal(RouteClaim claim) {
        if (claim.sharing() == RouteClaim.Sharing.LOCAL_ONLY) {
            return Optional.of(localOnlyReason(claim.node()));
        }
        if (claim.isPassthrough()) {
            return Optional.ofNullable(passthrough.get(PassthroughName.ofClaim(claim)))
                    .map(PassthroughStatus::reason)
                    .filter(reason -> !reason.isEmpty());
        }
        String host = claim.host().text();
        if (claim.hasHost() && exposure.withholds(claim.node(), host, false)) {
            return Optional.of(exposure.why(claim.node(), host).why().line());
        }
        return claim.hasHost() ? refusal(claim.node(), host, claim.requests().rule()) : labelled.whyNotAtItsPort(claim);
    }
}
