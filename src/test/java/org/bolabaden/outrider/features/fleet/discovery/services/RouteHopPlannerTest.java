package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.NODES;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.node;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.entryPoint;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.needing;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements.Level;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** To which owners node1 passes the shop's requests, by which hop, and with which TLS options. */
class RouteHopPlannerTest {
    private static final NodeRoute SHOP = route("shop.example.org");
    private static final NodeRoute API =
            route(SHOP.host().text(), SHOP.rule() + " && PathPrefix(`/api`)", "api", 80, NOW);
    private static final NodeRoute OTHER_APPLICATION = route(SHOP.host().text(), SHOP.rule(), "other", 80, NOW);
    private static final NodeRoute RESTRICTED =
            needing(SHOP, HeaderHopRequirements.of(Level.ADDRESS, "bans@file is a plugin", false));

    private final HopChoicesFleet fleet = new HopChoicesFleet();

    private RouteHopPlanner variants() {
        FleetWideRoute shop = TestRoutes.shared(fleet.routesByNode, NOW).stream()
                .filter(route -> route.route().router().equals(SHOP.router()))
                .findFirst()
                .orElseThrow();
        return new RouteHopPlanner(
                fleet.choices(),
                shop,
                EntryPointScheme.HTTPS,
                FleetRoutersForHostName.byHost(HERE, fleet.routesByNode).get(SHOP.host()),
                new HostPatternExclusions(HERE, fleet.routesByNode, Registry.EMPTY, List.of()));
    }

    private HopRouterSettings variant() {
        return variants().variant().orElseThrow();
    }

    private static NodeRoute withOptions(NodeRoute route, String options) {
        int priority = TestRoutes.priority(route);
        return route.with(
                EntryPointScheme.HTTPS, new OwnerRouter(priority, priority, options, HeaderHopRequirements.NONE));
    }

    /** The files of node1 define the TLS options modern and old, and its entry point has the given ones. */
    private void hasOptionsHere(String ofEntryPoint, NodeRoute... routes) {
        TraefikCapabilities.OfEntryPoint entryPoint =
                new TraefikCapabilities.OfEntryPoint(List.of(), List.of(), List.of(), List.of(), ofEntryPoint, false);
        fleet.reachesByProxy(2);
        List<String> defined = List.of("modern@file", "old@file");
        fleet.has(
                1,
                new TraefikCapabilities(
                        true,
                        true,
                        true,
                        List.of(),
                        defined,
                        Map.of(EntryPointScheme.HTTPS, entryPoint),
                        NodeLinkReport.WHOLE),
                routes);
    }

    @Test
    void aDetourLeadsToTheEdgeOfTheNodeOnTheWay() {
        fleet.has(2, entryPoint(NODES));
        fleet.has(3, entryPoint(NODES), SHOP);
        fleet.reachesByProxy(2);
        fleet.reachesByProxy(3);
        fleet.reachesNode3ByWayOfNode2();

        assertThat(variant().edges()).isEqualTo(Map.of(node(3), URI.create("https://10.8.0.2:443")));
    }

    @Test
    void noHopLeadsThroughANodeThatWouldAnswerWithAnotherApplication() {
        fleet.has(2, entryPoint(NODES), OTHER_APPLICATION);
        fleet.has(3, entryPoint(NODES), SHOP);
        fleet.reachesByProxy(2);
        fleet.reachesByProxy(3);
        fleet.reachesNode3ByWayOfNode2();

        assertThat(variants().variant()).isEmpty();
        assertThat(variants().unserved().orElseThrow().reason())
                .contains("no direct link to node3", "node2 (the relay node) has another application");
    }

    @Test
    void aProtectedRouteIsRefusedOnlyWhileItExists() {
        fleet.has(2, entryPoint(), RESTRICTED);
        assertThat(variants().unserved().map(RefusedPeerRoute::node)).hasValue(node(2));

        fleet.has(2, entryPoint(), RESTRICTED.gone(NOW));
        assertThat(variants().unserved()).isEmpty();
    }

    @Test
    void aProtectedRouteIsNotRefusedWhereThisNodesOwnApplicationHasTheName() {
        fleet.has(1, entryPoint(), OTHER_APPLICATION);
        fleet.has(2, entryPoint(), RESTRICTED);

        assertThat(variants().unserved()).isEmpty();
    }

    @Test
    void neitherThisNodesCopyNorAnotherRuleOfTheHostMakesAPool() {
        fleet.has(1, entryPoint(), SHOP);
        fleet.has(2, entryPoint(NODES), SHOP);
        fleet.has(3, entryPoint(NODES), API);
        fleet.reachesByProxy(2);

        assertThat(variant().hopKind()).isEqualTo(HopRouterSettings.HopKind.PROXY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the entry point's | the owner's  | named by the router
        default             | modern@file  | modern@file
        default             | missing@file |
        default             | default      |
        ''                  | default      |
        modern@file         | modern@file  |
        modern@file         | old@file     | old@file
        modern@file         | default      | default
        """)
    void theOwnersTlsOptionsAreNamedIfThisNodeHasThemAndItsEntryPointHasOthers(
            String usual, String owners, String named) {
        hasOptionsHere(usual);
        fleet.has(2, entryPoint(NODES), withOptions(SHOP, owners));

        assertThat(variant().tlsOptions()).isEqualTo(Optional.ofNullable(named));
    }

    @Test
    void theTlsOptionsOfThisNodesLabelForTheHostComeFirstWhileItExists() {
        fleet.has(2, entryPoint(NODES), withOptions(SHOP, "modern@file"));

        hasOptionsHere("default", withOptions(API, "old@file"));
        assertThat(variant().tlsOptions()).hasValue("old@file");

        hasOptionsHere("default", withOptions(API, "old@file").gone(NOW));
        assertThat(variant().tlsOptions()).hasValue("modern@file");
    }

    @Test
    void allRoutesOfAHostGetTheSameTlsOptions() {
        hasOptionsHere("default");
        fleet.has(2, entryPoint(NODES), withOptions(SHOP, "default"));
        fleet.has(3, entryPoint(), withOptions(API, "modern@file"));

        assertThat(variant().tlsOptions()).hasValue("modern@file");
    }
}
