package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.hops.HaproxyToLocalTraefikHop;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeCaCertificates;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The result of adding the discovered routes to the registry: one service for each shared route, beside those of
 * services.yaml.
 *
 * @param routes the shared routes that this node serves
 * @param unserved the routes of other nodes that it refuses
 * @param refused the containers, on any node, that were refused the host name they ask for
 * @param registry the files' registry plus the services of the routes; unchanged if nothing is discovered
 */
public record DiscoveredServicesMergeResult(
        List<FleetWideRoute> routes,
        List<RefusedPeerRoute> unserved,
        List<RejectedHostNameClaim> refused,
        Registry registry) {

    /**
     * Discovery's knowledge of the fleet.
     *
     * @param routesByNode the routes of each node
     * @param containers this node's containers, by the keys of their routes
     * @param caCertificates the certificates of {@code discovery.ca_file}
     * @param nodes which nodes are dead or renamed
     */
    public record Input(
            Map<NodeName, NodeRoutes> routesByNode,
            Map<String, RouteContainer> containers,
            HopProbeSnapshot hops,
            String caCertificates,
            AbsentNodes nodes) {}

    /**
     * Adds a service for each shared route to the registry. Pure.
     *
     * @param registry the registry of services.yaml, with the services of Outrider's own labels
     */
    public static DiscoveredServicesMergeResult of(
            NodeSettings settings, Registry registry, Input input, HopChoices hops, RouteServices services) {
        HostNameOwnershipRules rules = new HostNameOwnershipRules(registry, input.nodes());
        FleetWideRoutes all = services.all;
        RejectedHostClaimHandler refused = services.refused;
        Map<ClaimedHost, FleetRoutersForHostName> hosts = services.hosts;
        TcpRouterHosts tcp = services.tcp;
        HostPatternExclusions patterns = services.patterns;
        List<RefusedPeerRoute> yielded = new ArrayList<>();
        Map<ServiceName, Service> discovered = new LinkedHashMap<>();
        List<FleetWideRoute> routes = new ArrayList<>();
        List<RefusedPeerRoute> unserved = new ArrayList<>(refused.unserved().toList());
        for (RouteServices.Planned planned : services.planned()) {
            tcp.unserved(hops.self(), planned.route()).forEach(yielded::add);
            unserved.addAll(planned.unserved());
            planned.service().ifPresent(service -> {
                routes.add(planned.route());
                discovered.put(service.name(), service);
            });
        }
        Stream<HopConfig.Closed> shadows = hosts.entrySet().stream()
                .filter(host -> !host.getValue().localOnly().isEmpty()
                        && rules.isLeftToLabels(host.getKey().text()))
                .flatMap(host -> new PeerOnlyRouterDenyRules(hops.self(), host.getValue()).closed());
        List<HopConfig.Closed> closed = distinct(Stream.concat(
                        unserved.stream()
                                .map(RefusedPeerRoute::requests)
                                .filter(one -> mustBeRefused(one, all))
                                .map(patterns::narrow),
                        Stream.concat(
                                shadows,
                                Stream.concat(
                                        refused.ownCopies(discovered.values()).map(patterns::narrowAboveLabel),
                                        refused.ownLocalNames(input.containers()))))
                .filter(one -> !tcp.take(one.host(), one.scheme()))
                .map(one -> withOwnersOptions(one, hosts, hops)));
        unserved.addAll(yielded);
        HopConfig hopConfig = hopConfig(settings, hops, closed, input)
                .withReturnPaths(new SpilloverRoutes(hops, input.containers()).of(routes, discovered));
        return new DiscoveredServicesMergeResult(
                routes, unserved, all.refused(), with(registry, discovered, services, hopConfig));
    }

    /**
     * An open pattern that cannot be passed on leaves its requests to the lower routers, as it does while it is not
     * shared.
     */
    private static boolean mustBeRefused(HopConfig.Closed requests, FleetWideRoutes all) {
        return !requests.host().isPattern()
                || all.routes().stream()
                        .map(FleetWideRoute::route)
                        .noneMatch(route -> route.rule().equals(requests.rule())
                                && route.access().equals(RouteClaim.AccessControl.NONE));
    }

    /**
     * Adds the TLS options that the host has at its owners, if this node defines them and they ask for no client
     * certificate.
     */
    private static HopConfig.Closed withOwnersOptions(
            HopConfig.Closed closed, Map<ClaimedHost, FleetRoutersForHostName> hosts, HopChoices hops) {
        if (closed.scheme() != EntryPointScheme.HTTPS) {
            return closed;
        }
        List<String> defined = hops.own()
                .flatMap(NodeRoutes::capabilities)
                .map(TraefikCapabilities::tlsOptions)
                .orElse(List.of());
        Optional<String> options = Optional.ofNullable(hosts.get(closed.host()))
                .flatMap(host -> host.tlsOptionsForeignTo(hops.self()))
                .filter(defined::contains);
        return new HopConfig.Closed(closed.host(), closed.rule(), closed.scheme(), closed.priority(), options);
    }

    /**
     * Removes duplicates among the routers that refuse requests, keeping the highest priority for each rule and scheme.
     * Several nodes may cause the same refusal.
     */
    private static List<HopConfig.Closed> distinct(Stream<HopConfig.Closed> closed) {
        Map<String, HopConfig.Closed> first = new LinkedHashMap<>();
        closed.forEach(one -> first.merge(
                one.scheme() + one.rule(), one, (known, other) -> other.priority() > known.priority() ? other : known));
        return List.copyOf(first.values());
    }

    private static HopConfig hopConfig(
            NodeSettings settings, HopChoices hops, List<HopConfig.Closed> closed, Input input) {
        List<HopConfig.Target> targets = hops.targets();
        Optional<DiscoverySettings> listening = targets.isEmpty() ? Optional.empty() : settings.discovery();
        return new HopConfig(
                listening.map(discovery -> new HopConfig.Listener(
                        discovery.hopBind(),
                        input.hops().key(),
                        NodeCaCertificates.copy(settings),
                        hops.nodes().ofAll(),
                        targets,
                        new HaproxyToLocalTraefikHop(hops).targets(),
                        new HaproxyToLocalTraefikHop(hops).proven())),
                closed,
                hops.nodes().ofPeers(),
                input.caCertificates(),
                hops.own().map(NodeRoutes::entryPoints).orElse(TraefikEntryPointNames.UNKNOWN),
                hops.secrets());
    }

    private static Registry with(
            Registry registry, Map<ServiceName, Service> discovered, RouteServices services, HopConfig hopConfig) {
        if (discovered.isEmpty()
                && hopConfig.listener().isEmpty()
                && hopConfig.closed().isEmpty()) {
            return registry;
        }
        Map<ServiceName, Service> all = new LinkedHashMap<>();
        registry.services().values().stream()
                .filter(service -> service.section() == RegistrySection.HTTP)
                .forEach(service -> all.put(service.name(), service));
        all.putAll(discovered);
        registry.services().forEach(all::putIfAbsent);
        int fingerprint = services.planned().stream()
                .filter(planned -> planned.service().isPresent())
                .mapToInt(RouteServices.Planned::fingerprint)
                .reduce(hopConfig.toString().hashCode(), (before, next) -> 31 * before + next);
        return registry.with(all, Integer.toHexString(fingerprint)).with(hopConfig);
    }
}
