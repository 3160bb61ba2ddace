package org.bolabaden.outrider.fleet.discovery.services;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.DiscoveredHostnameSettings;
import org.bolabaden.outrider.config.registry.DiscoveredServiceBackendFactory;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.RegistrySection;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.checks.HealthCheckDefinition;
import org.bolabaden.outrider.config.registry.checks.HttpStatusRanges;
import org.bolabaden.outrider.config.registry.routes.DiscoveredRoute;
import org.bolabaden.outrider.config.registry.routes.HopRouterSettings;
import org.bolabaden.outrider.config.registry.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.config.registry.settings.DiscoverySettings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Makes the service of a shared route. Its backends are this node, if it has the container, and the owners that it may
 * reach. Pure.
 *
 * @param rules the rules of services.yaml for discovered hosts
 * @param containers this node's containers, by the keys of their routes
 * @param host all nodes' routers for the route's host
 */
record FleetWideRouteServiceBuilder(
        NodeSettings settings,
        DiscoveryRules rules,
        HopChoices hops,
        Map<String, RouteContainer> containers,
        FleetRoutersForHostName host) {

    Service of(FleetWideRoute route, List<HopRouterSettings> variants) {
        DiscoveredHostnameSettings desired = rules.of(route.route().host().text());
        Map<BackendId, Backend> backends = new LinkedHashMap<>();
        route.owners().forEach((node, own) -> {
            if (node.equals(hops.self())
                    || variants.stream().anyMatch(router -> router.edges().containsKey(node))) {
                Backend backend = backend(route.name(), node, own, desired);
                // If one owner is reached through another owner, both backends have the relaying node's address. Keep
                // the relaying node's backend: it serves from its own copy, and forwards what it cannot serve.
                backends.merge(
                        backend.id(),
                        backend,
                        (first, other) -> hops.detour(first.node()).isPresent() ? other : first);
            }
        });
        return new Service(
                route.name(),
                RegistrySection.HTTP,
                List.of(),
                OptionalInt.empty(),
                desired.balance(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                desired.maintenance(),
                List.copyOf(backends.values()),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.of(route(route, variants, desired)));
    }

    private Backend backend(ServiceName name, NodeName node, NodeRoute own, DiscoveredHostnameSettings desired) {
        NodeRoutes nodeOffers = Objects.requireNonNull(hops.offers().get(node));
        String asked = askedName(own, desired);
        boolean here = node.equals(hops.self());
        HealthCheckInterception interception = new HealthCheckInterception(hops, host, node, own, asked);
        Backend through = DiscoveredServiceBackendFactory.of(
                new DiscoveredServiceBackendFactory.Asked(
                        name,
                        asked,
                        own.path()
                                .filter(path -> own.whole()
                                        || !Rule.asWritten(own.rule()).isExactPath(asked, path))
                                .filter(path -> !interception.isPossibleAt(path)),
                        own.variant(own.mainScheme())
                                .orElseThrow()
                                .requirements()
                                .terms(),
                        own.login(),
                        own.host().isPattern() && asked.equals(own.askedName()),
                        desired.check()
                                .filter(check -> own.path().isPresent()
                                        && takes(own, check.request().path()))
                                .filter(check -> !interception.isPossibleAt(requestedPath(own, check))),
                        hops.detour(node).isPresent(),
                        hops.ownMark()),
                node,
                here,
                hops.edge(new NodeEntryPoint(node, own.mainScheme())).orElse(nodeOffers.edge()),
                settings.discovery().flatMap(DiscoverySettings::caFile),
                rules.schedule());
        return Optional.ofNullable(containers.get(own.key()))
                .filter(container -> here && container.login() && !DiscoveredBackend.isWatched(through))
                .flatMap(RouteContainer::address)
                .map(port -> DiscoveredServiceBackendFactory.asking(through, port))
                .orElse(through);
    }

    /** The check in services.yaml may give a pattern a name that its application knows. */
    private static String askedName(NodeRoute route, DiscoveredHostnameSettings desired) {
        return desired.check()
                .flatMap(check -> check.request().host())
                .filter(name -> route.host().covers(name)
                        && HostName.isValid(name)
                        && Rule.asWritten(route.rule()).mayTake(name))
                .orElseGet(route::askedName);
    }

    /** A check that accepts any status only sets the schedule. */
    private static String requestedPath(NodeRoute route, HealthCheckDefinition.Http check) {
        return check.expect().status().equals(HttpStatusRanges.ANY_RESPONSE)
                ? route.path().orElseThrow()
                : check.request().path();
    }

    private static boolean takes(NodeRoute route, String path) {
        return Rule.asWritten(route.rule()).answer(route.askedName(), path.replaceFirst("[?].*", "")) != Rule.Answer.NO;
    }

    private DiscoveredRoute route(
            FleetWideRoute route, List<HopRouterSettings> variants, DiscoveredHostnameSettings desired) {
        NodeRoute first = route.route();
        return new DiscoveredRoute(
                first.router(),
                first.rule(),
                first.host(),
                askedName(first, desired),
                first.path().orElse("/"),
                first.guard(),
                first.http2(),
                first.sticky(),
                variants,
                hops.own().map(NodeRoutes::entryPoints).orElse(TraefikEntryPointNames.UNKNOWN),
                route.since(),
                route.contesting(),
                route.copyPolicy(),
                hops.ownMark());
    }
}
