package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.SHOP;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which copies on node1 may share their clients with a copy on node2. */
class SpilloverRoutesTest {
    private static final NodeRoute ROUTE = TestRoutes.route(SHOP);
    private static final TraefikCapabilities.OfEntryPoint BY_PROXY = TestRoutes.entryPoint(HopChoicesFleet.NODES);
    private static final TraefikCapabilities.OfEntryPoint BY_HEADERS = new TraefikCapabilities.OfEntryPoint(
            List.of(HopChoicesFleet.NODES), List.of(), List.of(), List.of(), "", false);

    @TempDir
    Path directory;

    private TraefikCapabilities.OfEntryPoint here = BY_PROXY;
    private TraefikCapabilities.OfEntryPoint there = BY_PROXY;
    private boolean provenHere = true;
    private boolean remembers;
    private boolean hasHaproxy = true;
    private boolean haproxyIsDown;

    private HopConfig hopConfig(NodeRoute own, NodeRoute copy) throws ConfigurationException {
        HopChoicesFleet fleet = new HopChoicesFleet();
        if (hasHaproxy) {
            fleet.has(1, here, own);
        } else {
            fleet.lacksHaproxy(here, own);
        }
        fleet.has(2, there, copy);
        fleet.reachesByProxy(2);
        if (provenHere) {
            fleet.reachesByProxy(1);
        }
        if (haproxyIsDown) {
            fleet.losesHaproxy();
        }
        ConfigurationDirectory configDirectory = new ConfigurationFiles(directory)
                .with("watcher.yaml", "node: node1", "discovery: {}")
                .with("services.yaml", "version: 1", "nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}")
                .read();
        RouteContainer container = new RouteContainer(
                RouteContainer.Kind.SERVERS, List.of(), false, false, "", false, remembers, List.of());
        DiscoveredServicesMergeResult.Input input = new DiscoveredServicesMergeResult.Input(
                fleet.routesByNode,
                Map.of(own.key(), container),
                fleet.choices().probes(),
                "",
                AbsentNodes.ALL_ALIVE);
        return SharedServicesFixture.shared(
                        configDirectory.settings(),
                        configDirectory.registry(configDirectory.settings()),
                        input,
                        TestRoutes.NOW)
                .registry()
                .hopConfig();
    }

    private boolean shares(NodeRoute own, NodeRoute copy) throws ConfigurationException {
        return !hopConfig(own, copy).returnPaths().isEmpty();
    }

    private static NodeRoute with(AuthMiddlewarePresence accessControl, boolean sticky) {
        return new NodeRoute(
                ROUTE.router(),
                ROUTE.service(),
                ROUTE.port(),
                ROUTE.rule(),
                ROUTE.host(),
                true,
                ROUTE.path(),
                accessControl,
                false,
                sticky,
                ROUTE.variants(),
                ROUTE.since(),
                Optional.empty());
    }

    @Test
    void aCopyOfAPoolHasAWayBackWithoutAnyChangeOfHaproxysFile() throws Exception {
        HopConfig hopConfig = hopConfig(ROUTE, ROUTE);

        assertThat(hopConfig.returnPath(new ServiceName(SHOP), EntryPointScheme.HTTPS))
                .hasValueSatisfying(own -> assertThat(own.address()).hasToString("10.8.0.1:443"));
        assertThat(hopConfig.listener().orElseThrow().ownTargets()).isEmpty();
    }

    @Test
    void theWayBackMustBeProven() throws Exception {
        provenHere = false;

        assertThat(shares(ROUTE, ROUTE)).isFalse();
    }

    @Test
    void theOwnCopysClientsTakeNoWayThroughADeadHaproxy() throws Exception {
        NodeRoute sticky = with(AuthMiddlewarePresence.NONE, true);
        assertThat(hopConfig(sticky, sticky).listener().orElseThrow().ownProven())
                .isNotEmpty();

        haproxyIsDown = true;

        assertThat(shares(ROUTE, ROUTE)).isFalse();
        assertThat(hopConfig(sticky, sticky).listener().orElseThrow().ownProven())
                .isEmpty();
    }

    @Test
    void copiesThatTakeTurnsOrKeepSessionsNeverShare() throws Exception {
        assertThat(shares(ROUTE, ROUTE.with(CopyPolicy.ONE_AT_A_TIME))).isFalse();
        assertThat(shares(ROUTE.with(CopyPolicy.SINGLE), ROUTE)).isFalse();
        assertThat(shares(ROUTE, with(AuthMiddlewarePresence.NONE, true))).isFalse();
    }

    @Test
    void noAccessControlBecomesEasier() throws Exception {
        NodeRoute login = with(AuthMiddlewarePresence.LOGIN, false);

        assertThat(shares(login, login)).isTrue();
        assertThat(shares(login, ROUTE)).isFalse();
        assertThat(shares(login, with(AuthMiddlewarePresence.OTHER, false))).isFalse();
        remembers = true;
        assertThat(shares(ROUTE, ROUTE)).isFalse();
    }

    @Test
    void theHopByHeadersSharesOnlyWhereBothNodesBelieveTheClientsAddress() throws Exception {
        NodeRoute judging = TestRoutes.needing(
                ROUTE, HeaderHopRequirements.of(HeaderHopRequirements.Level.FORWARDED, "a login", false));
        hasHaproxy = false;
        here = BY_HEADERS;
        there = BY_HEADERS;

        assertThat(shares(ROUTE, ROUTE)).isTrue();
        assertThat(shares(judging, judging)).isFalse();
        there = TestRoutes.entryPoint();
        assertThat(shares(ROUTE, ROUTE)).isFalse();
        there = BY_HEADERS;
        here = TestRoutes.entryPoint();
        assertThat(shares(ROUTE, ROUTE)).isFalse();
    }
}
