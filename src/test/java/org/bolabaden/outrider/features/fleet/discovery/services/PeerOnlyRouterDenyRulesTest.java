package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.ADMIN;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.API;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.SHOP;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.catchAll;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.fleet;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.kept;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node1;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node2;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node3;

import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which requests node1 refuses because they belong to a router that stays local on node2. */
class PeerOnlyRouterDenyRulesTest {
    private static final NodeRoute PAGES = label("pages", WHOLE, 10);
    private static final UnsharedRouter DASHBOARD = kept(ADMIN, 50);

    private static List<HopConfig.Closed> closed(Report... reports) {
        return new PeerOnlyRouterDenyRules(
                        HERE,
                        FleetRoutersForHostName.byHost(HERE, fleet(reports)).get(new ClaimedHost(SHOP)))
                .closed()
                .toList();
    }

    private static boolean refuses(Report... reports) {
        return !closed(reports).isEmpty();
    }

    @Test
    void aPathThatStaysLocalOnlyElsewhereDoesNotFallToTheOpenRouterHere() {
        assertThat(closed(node1(PAGES), node2().keeping(DASHBOARD)))
                .containsExactly(new HopConfig.Closed(new ClaimedHost(SHOP), ADMIN, EntryPointScheme.HTTPS, 49));
    }

    @Test
    void aRouterBelowTheCatchAllIsRefusedOnlyForItsTlsOptions() {
        UnsharedRouter modern =
                new UnsharedRouter(new ClaimedHost(SHOP), 4, WHOLE, Set.of(EntryPointScheme.HTTPS), "modern@file");

        assertThat(refuses(node1().catching(catchAll(5)), node2().keeping(modern)))
                .isTrue();
        assertThat(refuses(node1().catching(catchAll(5)), node2().keeping(kept(WHOLE, 4))))
                .isFalse();
    }

    @Test
    void aHostThatNoNodeSharesIsLeftToEachNodeThatHasARouterForIt() {
        assertThat(refuses(node1().keeping(kept(WHOLE, 20)), node2().keeping(DASHBOARD)))
                .isFalse();
        assertThat(refuses(node1().keeping(kept(WHOLE, 20)).catching(catchAll(1)), node2().keeping(DASHBOARD)))
                .isFalse();
    }

    @Test
    void aHostWithASharedRouteIsNotLeftToEachNode() {
        assertThat(refuses(node1(PAGES).keeping(kept(API, 20)), node2().keeping(DASHBOARD)))
                .isTrue();
    }

    @Test
    void aCatchAllThatNamesTheHostDoesNotMakeItThisNodesOwn() {
        Report here = node1().keeping(kept(WHOLE, 1)).catching(catchAll(WHOLE + " || HostRegexp(`.+`)", 1));

        assertThat(refuses(here, node2().keeping(DASHBOARD))).isTrue();
    }

    @Test
    void aNodeThatGetsAllRequestsForTheHostJudgesThePathItself() {
        assertThat(refuses(node1(), node2(PAGES).keeping(DASHBOARD))).isFalse();
    }

    @Test
    void thePathIsRefusedIfItsNodeDoesNotGetAllRequestsForTheHost() {
        assertThat(refuses(node1(), node2(label("api", API, 10)).keeping(DASHBOARD)))
                .as("another path alone")
                .isTrue();
        assertThat(refuses(node1(), node2(PAGES.gone(NOW)).keeping(DASHBOARD)))
                .as("a route that is gone")
                .isTrue();
        assertThat(refuses(node1(), node2(PAGES).keeping(DASHBOARD), node3(PAGES)))
                .as("a twin on node3")
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"9, HTTPS, false", "10, HTTPS, true", "49, HTTPS, true", "50, HTTPS, false", "30, HTTP, false"})
    void thePathIsRefusedIfARouterOfThisNodeWouldTakeItOnTheWay(
            int priority, EntryPointScheme scheme, boolean refused) {
        assertThat(refuses(
                        node1().keeping(kept(WHOLE, priority, scheme)),
                        node2(PAGES).keeping(DASHBOARD)))
                .isEqualTo(refused);
    }

    @Test
    void aRouterAboveThePatternsOfServicesYamlIsRefusedEvenWithoutALabelBelowIt() {
        assertThat(refuses(node1(), node2().keeping(kept(ADMIN, 3)))).isTrue();
        assertThat(refuses(node1(), node2().keeping(kept(ADMIN, 2)))).isFalse();
    }

    @Test
    void aVeryLowRouterIsRefusedOnlyIfAnotherIsLowerStill() {
        Report there = node2().keeping(kept(ADMIN, 2));

        assertThat(refuses(node1(label("pages", WHOLE, 1)), there)).isTrue();
        assertThat(refuses(node1().catching(catchAll(1)), there)).isTrue();
        assertThat(refuses(node1(label("pages", WHOLE, 2)), there)).isFalse();
        assertThat(refuses(node1(PAGES), there)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"49, true", "50, false", "51, false"})
    void aSharedRouteWithTheSameRuleGetsTheRequestsUnlessItIsLower(int priority, boolean refused) {
        assertThat(refuses(node1(PAGES), node2().keeping(DASHBOARD), node3(label("admin", ADMIN, priority))))
                .isEqualTo(refused);
    }

    @ParameterizedTest
    @CsvSource({"49, true", "50, false", "51, false"})
    void aCatchAllForTheSamePathGetsTheRequestsUnlessItIsLower(int priority, boolean refused) {
        Report here = node1(PAGES).catching(catchAll("PathPrefix(`/admin`)", priority));

        assertThat(refuses(here, node2().keeping(DASHBOARD))).isEqualTo(refused);
    }

    @Test
    void aHigherRouterForAnotherPathDoesNotProtectThePath() {
        assertThat(refuses(node1(PAGES, label("api", API, 60)), node2().keeping(DASHBOARD)))
                .isTrue();
        assertThat(refuses(node1(PAGES).keeping(kept(API, 60)), node2().keeping(DASHBOARD)))
                .isTrue();
    }

    @Test
    void aRouteThatHasGoneDoesNotProtectThePathFromALiveOne() {
        NodeRoute gone = label("admin", ADMIN, 50).gone(NOW);

        assertThat(refuses(node1(PAGES, gone), node2().keeping(DASHBOARD))).isTrue();
        assertThat(refuses(node1(gone), node2().keeping(DASHBOARD))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"5, true", "10, true", "11, false"})
    void thisNodesOwnRouterForThePathProtectsItOnlyAboveTheOpenOne(int priority, boolean refused) {
        assertThat(refuses(node1(PAGES).keeping(kept(ADMIN, priority)), node2().keeping(DASHBOARD)))
                .isEqualTo(refused);
    }

    @Test
    void aNodeThatKeepsTheSamePathAtTheSameEntryPointServesItItself() {
        assertThat(refuses(node1(PAGES).keeping(kept(ADMIN, 20)), node2().keeping(DASHBOARD)))
                .isFalse();
        assertThat(refuses(node1(PAGES).keeping(kept(ADMIN, 50, EntryPointScheme.HTTP)), node2().keeping(DASHBOARD)))
                .isTrue();
    }
}
