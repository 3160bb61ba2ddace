package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.DiscoveredHostnameSettings;
import org.bolabaden.outrider.core.config.DiscoveredServiceBackendFactory;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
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
        DiscoveredHostnameSettings hostSettings = rules.of(route.route().host().text());
        Map<BackendId, Backend> backends = new LinkedHashMap<>();
        route.owners().forEach((node, own) -> {
            if (node.equals(hops.self())
                    || variants.stream().anyMatch(router -> router.edges().containsKey(node))) {
                Backend backend = backend(route.name(), node, own, hostSettings);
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
                hostSettings.balance(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                hostSettings.maintenance(),
                List.copyOf(backends.values()),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.of(route(route, variants, hostSettings)));
    }

    private Backend backend(ServiceName name, NodeName node, NodeRoute own, DiscoveredHostnameSettings hostSettings) {
        NodeRoutes nodeRoutes = Objects.requireNonNull(hops.routesByNode().get(node));
        String probeHost = probeHost(own, hostSettings);
        boolean here = node.equals(hops.self());
        HealthCheckInterception interception = new HealthCheckInterception(hops, host, node, own, probeHost);
        Backend through = DiscoveredServiceBackendFactory.of(
                new DiscoveredServiceBackendFactory.ProbeRequest(
                        name,
                        probeHost,
                        own.path()
                                .filter(path -> own.whole()
                                        || !Rule.asWritten(own.rule()).isExactPath(probeHost, path))
                                .filter(path -> !interception.isPossibleAt(path)),
                        own.variant(own.mainScheme())
                                .orElseThrow()
                                .requirements()
                                .clientIp(),
                        own.login(),
                        own.host().isPattern() && probeHost.equals(own.probeHost()),
                        hostSettings
                                .check()
                                .filter(check -> own.path().isPresent()
                                        && takes(own, check.request().path()))
                                .filter(check -> !interception.isPossibleAt(requestedPath(own, check))),
                        hops.detour(node).isPresent(),
                        hops.ownSecret()),
                node,
                here,
                hops.edge(new NodeEntryPoint(node, own.mainScheme())).orElse(nodeRoutes.edge()),
                settings.discovery().flatMap(DiscoverySettings::caFile),
                rules.schedule());
        return Optional.ofNullable(containers.get(own.key()))
                .filter(container -> here && container.login() && !DiscoveredBackend.hasDefaultCheck(through))
                .flatMap(RouteContainer::address)
                .map(port -> DiscoveredServiceBackendFactory.withContainerCheck(through, port))
                .orElse(through);
    }

    /** The check in services.yaml may give a pattern a name that its application knows. */
    private static String probeHost(NodeRoute route, DiscoveredHostnameSettings hostSettings) {
        return hostSettings
                .check()
                .flatMap(check -> check.request().host())
                .filter(name -> route.host().covers(name)
                        && HostName.isValid(name)
                        && Rule.asWritten(route.rule()).mayTake(name))
                .orElseGet(route::probeHost);
    }

    /** A check that accepts any status only sets the schedule. */
    private static String requestedPath(NodeRoute route, HealthCheckDefinition.Http check) {
        return check.expect().status().equals(HttpStatusRanges.ANY_RESPONSE)
                ? route.path().orElseThrow()
                : check.request().path();
    }

    private static boolean takes(NodeRoute route, String path) {
        return Rule.asWritten(route.rule()).match(route.probeHost(), path.replaceFirst("[?].*", "")) != Rule.Match.NO;
    }

    private DiscoveredRoute route(
            FleetWideRoute route, List<HopRouterSettings> variants, DiscoveredHostnameSettings hostSettings) {
        NodeRoute first = route.route();
        return new DiscoveredRoute(
                first.router(),
                first.rule(),
                first.host(),
                probeHost(first, hostSettings),
                first.path().orElse("/"),
                first.auth(),
                first.http2(),
                first.sticky(),
                variants,
                hops.own().map(NodeRoutes::entryPoints).orElse(TraefikEntryPointNames.UNKNOWN),
                route.since(),
                route.contesting(),
                route.copyPolicy(),
                hops.ownSecret());
    }
}
