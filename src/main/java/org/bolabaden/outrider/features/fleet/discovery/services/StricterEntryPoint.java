package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.WithheldSite;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.EntryPointDetour;
import org.bolabaden.outrider.core.config.routes.EntryPointDetour.Requests;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.EntryPointSummary;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Keeps clients from bypassing a login for all sites by a node whose HTTPS entry point lacks it. Pure.
 *
 * <p>Only the installer's nodes are compared, whose entry points should be alike. A public and a private node are not:
 * their clients differ, and neither's sites may depend on the other.
 */
public record StricterEntryPoint(Map<NodeName, NodeRoutes> routesByNode, AbsentNodes nodes, FleetExposure exposure) {
    private static final String HTTPS_PORT = "443";

    private record Guarded(NodeName node, List<String> middlewares, List<String> accessControl) {
        boolean hasMoreThan(Guarded other) {
            List<String> more = new ArrayList<>(accessControl);
            other.accessControl.forEach(more::remove);
            return !more.isEmpty();
        }
    }

    public Registry addTo(Registry registry) {
        return detour(registry)
                .map(detour -> registry.with(
                                registry.services(),
                                Integer.toHexString(detour.toString().hashCode()))
                        .with(registry.hopConfig().with(detour)))
                .orElse(registry);
    }

    /** Returns where this node's clients must enter; empty if they may enter here. */
    public Optional<EntryPointDetour> detour(Registry registry) {
        NodeName self = exposure.self();
        return of(self).flatMap(own -> routesByNode.keySet().stream()
                        .filter(node -> exposure.of(node).saysPublic()
                                        == exposure.of(self).saysPublic()
                                && exposure.of(node).declared()
                                        == exposure.of(self).declared())
                        .flatMap(node -> of(node).stream())
                        .filter(other -> other.hasMoreThan(own))
                        .min(Comparator.comparing((Guarded other) -> nodes.isDead(other.node))
                                .thenComparingInt(other -> -other.accessControl.size())
                                .thenComparing(Guarded::node)))
                .map(other -> new EntryPointDetour(
                        other.node,
                        other.middlewares,
                        registry.services().values().stream()
                                .filter(service -> service.section() == RegistrySection.HTTP && !service.isFollowed())
                                .filter(service -> !service.isPrivateElsewhere()
                                        && service.withheld(WithheldSite.Effect.DOWN)
                                                .isEmpty())
                                .flatMap(service -> service.route()
                                        .map(StricterEntryPoint::requests)
                                        .orElseGet(
                                                () -> service.hosts().stream().map(StricterEntryPoint::requests)))
                                .distinct()
                                .toList()));
    }

    /** A middleware that does not exist breaks all routers of its node, which must not get further clients for that. */
    private Optional<Guarded> of(NodeName node) {
        return Optional.ofNullable(routesByNode.get(node))
                .flatMap(NodeRoutes::capabilities)
                .map(TraefikCapabilities::summary)
                .filter(EntryPointSummary::installed)
                .flatMap(summary -> summary.at(HTTPS_PORT))
                .filter(port -> !port.accessControl().contains(Middleware.UNKNOWN))
                .map(port -> new Guarded(node, port.middlewares(), port.accessControl()));
    }

    private static Stream<Requests> requests(DiscoveredRoute route) {
        return route.routers().stream()
                .filter(router -> router.scheme() == EntryPointScheme.HTTPS)
                .map(router -> new Requests(
                        route.host(),
                        router.except().stream()
                                .filter(_ -> route.host().isPattern())
                                .map(other -> " && !(" + other + ")")
                                .collect(Collectors.joining("", "(" + route.rule() + ")", "")),
                        router.tlsOptions()));
    }

    private static Requests requests(HostPattern host) {
        return new Requests(
                new ClaimedHost(HostPattern.sample(host.text())),
                "HostRegexp(`(?i)" + host.regex().replace("$", "[.]?$") + "`)",
                Optional.empty());
    }
}
