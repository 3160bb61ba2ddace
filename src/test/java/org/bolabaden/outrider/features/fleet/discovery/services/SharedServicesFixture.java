package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReportJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** Builds what three nodes report for shop.example.org, and what node1 makes of it. */
public final class SharedServicesFixture {
    public static final String SHOP = "shop.example.org";
    public static final String WHOLE = "Host(`" + SHOP + "`)";
    public static final String ADMIN = WHOLE + " && PathPrefix(`/admin`)";
    public static final String API = WHOLE + " && PathPrefix(`/api`)";
    static final NodeName THIRD = new NodeName("node3");

    private SharedServicesFixture() {}

    /** The report of one node. */
    public record Report(NodeName node, NodeRoutes routes) {
        public Report keeping(UnsharedRouter... routers) {
            return with(List.of(routers), routes.capabilities());
        }

        public Report catching(WildcardRouter... routers) {
            return with(List.of(routers), NodeLinkReport.WHOLE);
        }

        Report reaching(NodeName far, NodeName byWayOf) {
            return with(List.of(), new NodeLinkReport(Set.of(far), Map.of(far, byWayOf)));
        }

        /** The node also has a TCP router for the shop's name. */
        Report withTcpRouter() {
            ObjectNode passed = JsonNodeFactory.instance.objectNode();
            passed.putArray("claims")
                    .addObject()
                    .put("host", SHOP)
                    .put("port", 443)
                    .put("kind", "tcp")
                    .put("standing", "serving")
                    .put("router", "store@docker")
                    .put("condition", "")
                    .put("priority", 10)
                    .put("entry_point", "websecure")
                    .put("internal", false)
                    .put("since", NOW.toEpochMilli());
            return new Report(node, routes.with(PassthroughReportJson.read(passed)));
        }

        private Report with(List<WildcardRouter> wildcards, NodeLinkReport links) {
            return with(
                    routes.localOnly(),
                    Optional.of(new TraefikCapabilities(true, true, false, wildcards, List.of(), Map.of(), links)));
        }

        private Report with(List<UnsharedRouter> localOnly, Optional<TraefikCapabilities> capabilities) {
            return new Report(
                    node,
                    new NodeRoutes(
                            routes.edge(),
                            routes.plainEdge(),
                            routes.entryPoints(),
                            routes.routes(),
                            routes.closed(),
                            localOnly,
                            routes.readTimeout(),
                            capabilities,
                            routes.passthrough()));
        }
    }

    public static Report node1(NodeRoute... routes) {
        return new Report(HERE, TestRoutes.at("10.8.0.1", routes));
    }

    public static Report node2(NodeRoute... routes) {
        return new Report(OTHER, TestRoutes.at("10.8.0.2", routes));
    }

    public static Report node3(NodeRoute... routes) {
        return new Report(THIRD, TestRoutes.at("10.8.0.3", routes));
    }

    static Map<NodeName, NodeRoutes> fleet(Report... reports) {
        return Stream.of(reports).collect(Collectors.toMap(Report::node, Report::routes));
    }

    /** A route over HTTPS that has been there for an hour. */
    public static NodeRoute label(String router, String rule, int priority) {
        return TestRoutes.route(SHOP, rule, router, 80, NOW.minusSeconds(3600), priority);
    }

    /** The same route over HTTP alone. */
    static NodeRoute plain(NodeRoute route) {
        return new NodeRoute(
                route.router(),
                route.service(),
                route.port(),
                route.rule(),
                route.host(),
                route.whole(),
                route.path(),
                route.auth(),
                route.http2(),
                route.sticky(),
                Map.of(
                        EntryPointScheme.HTTP,
                        route.variant(EntryPointScheme.HTTPS).orElseThrow()),
                route.since(),
                route.gone());
    }

    /** The same route behind access control that must see the client's address. */
    public static NodeRoute restricted(NodeRoute route, String cause) {
        return TestRoutes.needing(route, HeaderHopRequirements.of(HeaderHopRequirements.Level.ADDRESS, cause, true));
    }

    /** A router for HTTPS that stays local. */
    public static UnsharedRouter kept(String rule, int priority) {
        return kept(rule, priority, EntryPointScheme.HTTPS);
    }

    public static UnsharedRouter kept(String rule, int priority, EntryPointScheme scheme) {
        return new UnsharedRouter(new ClaimedHost(SHOP), priority, rule, Set.of(scheme));
    }

    /** A router for HTTPS that takes every request for every host. */
    public static WildcardRouter catchAll(int priority) {
        return catchAll("HostRegexp(`.+`)", priority);
    }

    public static WildcardRouter catchAll(String rule, int priority) {
        return new WildcardRouter("rest@file", Optional.of(Rule.asWritten(rule)), priority, EntryPointScheme.HTTPS);
    }

    /** What node1 runs, with these lines added to its services.yaml. */
    public static ConfigWithDiscoveredServices state(Path directory, String services, Report... reports)
            throws ConfigurationException {
        ConfigurationDirectory configDirectory = new ConfigurationFiles(directory)
                .with("watcher.yaml", "node: node1", "discovery: {}")
                .with(
                        "services.yaml",
                        "version: 1",
                        "nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}, node3: {address: 10.8.0.3}}",
                        services)
                .read();
        NodeSettings settings = configDirectory.settings();
        return state(
                new Configuration(settings, configDirectory.registry(settings), NOW),
                byHeaders(fleet(reports), Map.of()));
    }

    /** Returns the input of a node1 without HAProxy, in a fleet whose Traefiks were all seen to trust each other's headers. */
    public static DiscoveredServicesMergeResult.Input byHeaders(
            Map<NodeName, NodeRoutes> reported, Map<String, RouteContainer> containers) {
        Map<NodeName, NodeRoutes> all = new TreeMap<>(reported);
        all.putIfAbsent(HERE, TestRoutes.at("10.8.0.1"));
        all.replaceAll((_, routes) -> trusting(routes));
        return new DiscoveredServicesMergeResult.Input(
                all, containers, TestRoutes.probed(all), "", AbsentNodes.ALL_ALIVE);
    }

    private static NodeRoutes trusting(NodeRoutes routes) {
        TraefikCapabilities.OfEntryPoint trusting = HopChoicesFleet.believing(HopChoicesFleet.NODES);
        TraefikCapabilities capabilities = new TraefikCapabilities(
                true,
                true,
                false,
                routes.wildcards(),
                routes.capabilities().map(TraefikCapabilities::tlsOptions).orElse(List.of()),
                Map.of(EntryPointScheme.HTTPS, trusting, EntryPointScheme.HTTP, trusting),
                routes.links());
        return TestRoutes.with(routes, routes.localOnly(), Optional.of(capabilities.with(routes.patterns())))
                .with(routes.passthrough());
    }

    public static ConfigWithDiscoveredServices state(
            Configuration configured, DiscoveredServicesMergeResult.Input input) {
        HopChoices choices =
                HopChoices.of(configured.settings(), configured.registry(), input.routesByNode(), input.hops());
        return ConfigWithDiscoveredServices.of(
                configured,
                input,
                choices,
                shared(configured.settings(), configured.registry(), input, NOW),
                Optional.empty(),
                NOW);
    }

    /** Takes the steps of the routing decision that concern Traefik's labels. */
    public static DiscoveredServicesMergeResult shared(
            NodeSettings settings, Registry registry, DiscoveredServicesMergeResult.Input input, Instant now) {
        HopChoices choices = HopChoices.of(settings, registry, input.routesByNode(), input.hops());
        HostNameOwners owners = TestRoutes.owners(registry, choices.routesByNode(), Map.of(), input.nodes(), now);
        FleetWideRoutes routes = FleetWideRoutes.of(owners.routes(), owners.ownership(), registry);
        return DiscoveredServicesMergeResult.of(
                settings,
                registry,
                input,
                choices,
                new RouteServices(settings, registry, input, choices, routes, Optional.empty()));
    }
}
