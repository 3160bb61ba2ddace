package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.node;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which routers of all nodes node1 takes into account for one host. */
class FleetRoutersForHostNameTest {
    private static final String HOST = "example.org";
    private static final NodeRoute SITE = route(HOST);
    private static final NodeRoute API = route(HOST, SITE.rule() + " && PathPrefix(`/api`)", "api", 80, NOW);
    private static final String ALL_HOSTS = "Host(`example.org`) || HostRegexp(`.+`)";

    private final Map<NodeName, NodeRoutes> routesByNode = new TreeMap<>();

    private static WildcardRouter wildcard(String rule, int priority, EntryPointScheme scheme) {
        return new WildcardRouter("rest@file", Optional.of(Rule.asWritten(rule)), priority, scheme);
    }

    private static WildcardRouter catchAll(int priority) {
        return wildcard(ALL_HOSTS, priority, EntryPointScheme.HTTPS);
    }

    /** An unshared router for all of the host, as which a catch-all that names the host is reported too. */
    private static UnsharedRouter unshared(int priority) {
        return new UnsharedRouter(new ClaimedHost(HOST), priority, SITE.rule(), Set.of(EntryPointScheme.HTTPS));
    }

    private void has(int node, WildcardRouter wildcard, UnsharedRouter... localOnly) {
        NodeRoutes plain = at("10.8.0." + node);
        TraefikCapabilities capabilities =
                new TraefikCapabilities(true, true, true, List.of(wildcard), List.of(), Map.of(), NodeLinkReport.WHOLE);
        routesByNode.put(
                node(node),
                new NodeRoutes(
                        plain.edge(),
                        plain.plainEdge(),
                        plain.entryPoints(),
                        List.of(),
                        List.of(),
                        List.of(localOnly),
                        Optional.empty(),
                        Optional.of(capabilities)));
    }

    private FleetRoutersForHostName host() {
        return FleetRoutersForHostName.byHost(HERE, routesByNode).get(new ClaimedHost(HOST));
    }

    @Test
    void aHostHasTheRoutesAndUnsharedRoutersOfAllNodesAndNoneOfAnotherHost() {
        routesByNode.put(node(1), TestRoutes.keeping(at("10.8.0.1", SITE), HOST, SITE.rule(), 5));
        routesByNode.put(
                node(2), TestRoutes.keeping(at("10.8.0.2", API, route("blog.example.org")), HOST, SITE.rule(), 7));

        assertThat(host().allRoutes()).containsExactly(SITE, API);
        assertThat(host().allLocalOnly()).containsExactly(unshared(5), unshared(7));
    }

    @Test
    void aCatchAllThatBothNodesHaveIsEachNodesOwnWhateverItsPriority() {
        has(1, catchAll(1), unshared(1));
        has(2, catchAll(40), unshared(40));

        assertThat(host().wildcards()).containsExactly(unshared(1));
        assertThat(host().localOnly()).isEqualTo(Map.of(node(1), List.of(unshared(1))));
    }

    @Test
    void anotherNodesRouterForTheHostCountsBesideTheCatchAllOfBoth() {
        has(1, catchAll(1));
        has(2, catchAll(1), unshared(1), unshared(50));

        assertThat(host().localOnlyOf(node(2))).containsExactly(unshared(50));
    }

    @ParameterizedTest
    @CsvSource({"PathPrefix(`/metrics`), HTTPS", "HostRegexp(`.+`), HTTP", "Host(`*.example.net`), HTTPS"})
    void anotherNodesCatchAllCountsIfThisNodesTakesOtherRequests(String rule, EntryPointScheme scheme) {
        has(1, wildcard(rule, 1, scheme));
        has(2, catchAll(1), unshared(1));

        assertThat(host().localOnlyOf(node(2))).containsExactly(unshared(1));
    }

    @Test
    void droppingOneNodesRouteLeavesItsOtherRulesAndTheCopies() {
        routesByNode.put(node(2), at("10.8.0.2", SITE, API));
        routesByNode.put(node(3), at("10.8.0.3", SITE));

        assertThat(host().without(node(2), SITE.rule()).routes())
                .isEqualTo(Map.of(node(2), List.of(API), node(3), List.of(SITE)));
        assertThat(host().without(node(3), SITE.rule()).routes()).containsOnlyKeys(node(2));
    }
}
