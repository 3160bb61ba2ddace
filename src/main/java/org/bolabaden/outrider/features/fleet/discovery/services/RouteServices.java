package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The service of each shared route, or why this node has none. Immutable and pure.
 *
 * <p>The route of a named host is planned from its own host's routers, and from {@link HopChoices#withoutNamedHosts}.
 * So it cannot depend on another name, and keeps its service while those inputs are equal. A pattern depends on the
 * names below it, and is always planned.
 */
public final class RouteServices {
    final FleetWideRoutes all;
    final Map<ClaimedHost, FleetRoutersForHostName> hosts;
    final RejectedHostClaimHandler refused;
    final TcpRouterHosts tcp;
    final HostPatternExclusions patterns;

    private final NodeSettings settings;
    private final DiscoveryRules rules;
    private final HopChoices hops;
    private final Map<String, RouteContainer> containers;
    private final Map<ServiceName, Planned> byName = new LinkedHashMap<>();

    /**
     * What has become of one route.
     *
     * @param service empty if this node serves the route at no entry point
     * @param fingerprint a hash of the service's texts, and not of its objects, so that it is equal in every process
     */
    record Planned(
            FleetWideRoute route,
            List<?> inputs,
            Optional<Service> service,
            List<RefusedPeerRoute> unserved,
            int fingerprint) {}

    /**
     * Plans all routes.
     *
     * @param registry the registry of services.yaml, with the services of Outrider's own labels
     * @param before the last result, which saves work and does not change this one
     */
    public RouteServices(
            NodeSettings settings,
            Registry registry,
            DiscoveredServicesMergeResult.Input input,
            HopChoices hops,
            FleetWideRoutes all,
            Optional<RouteServices> before) {
        this.all = all;
        this.settings = settings;
        this.rules = registry.discovery();
        this.hops = hops.withoutNamedHosts();
        this.containers = input.containers();
        this.refused = new RejectedHostClaimHandler(hops.self(), all.routes(), all.refused());
        this.hosts = FleetRoutersForHostName.byHost(hops.self(), hops.routesByNode());
        refused.removeFrom(hosts);
        this.tcp = TcpRouterHosts.of(hops.self(), hops.routesByNode(), hosts);
        this.patterns = new HostPatternExclusions(hops.self(), hops.routesByNode(), registry, all.refused());
        Map<ServiceName, Planned> kept =
                before.filter(this::hasSameRulesAs).map(last -> last.byName).orElse(Map.of());
        all.routes()
                .forEach(route ->
                        byName.put(route.name(), planned(route, Optional.ofNullable(kept.get(route.name())))));
    }

    private boolean hasSameRulesAs(RouteServices other) {
        return settings.equals(other.settings) && rules.equals(other.rules) && hops.equals(other.hops);
    }

    private Planned planned(FleetWideRoute route, Optional<Planned> last) {
        ClaimedHost name = route.route().host();
        FleetRoutersForHostName host = Objects.requireNonNull(hosts.get(name));
        List<EntryPointScheme> schemes = Stream.of(EntryPointScheme.values())
                .filter(scheme -> !tcp.take(name, scheme))
                .toList();
        Optional<RouteContainer> container =
                Optional.ofNullable(route.owners().get(hops.self())).map(own -> containers.get(own.key()));
        // The owners' order counts, which the equality of their map leaves out.
        List<?> inputs = List.of(route, route.nodes(), host, schemes, container);
        return last.filter(known -> !name.isPattern() && known.inputs().equals(inputs))
                .map(known -> new Planned(route, inputs, known.service(), known.unserved(), known.fingerprint()))
                .orElseGet(() -> plan(route, inputs, host, schemes));
    }

    private Planned plan(
            FleetWideRoute route, List<?> inputs, FleetRoutersForHostName host, List<EntryPointScheme> schemes) {
        List<HopRouterSettings> variants = new ArrayList<>();
        List<RefusedPeerRoute> unserved = new ArrayList<>();
        for (EntryPointScheme scheme : schemes) {
            RouteHopPlanner planner = new RouteHopPlanner(hops, route, scheme, host, patterns);
            planner.variant()
                    .ifPresentOrElse(variants::add, () -> planner.unserved().ifPresent(unserved::add));
        }
        if (variants.isEmpty()) {
            return new Planned(route, inputs, Optional.empty(), unserved, 0);
        }
        Service service = new FleetWideRouteServiceBuilder(settings, rules, hops, containers, host).of(route, variants);
        return new Planned(
                route,
                inputs,
                Optional.of(service),
                unserved,
                (service.name() + " " + service.route() + service.backends()).hashCode());
    }

    /** Returns the routes in the order of their names. */
    Collection<Planned> planned() {
        return byName.values();
    }
}
