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
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.plain;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How node1 ranks its routers for a route when other routers have the same priority or one next to it. */
class RouterPrioritiesNeighboursTest {
    private static final NodeRoute PAGES = label("pages", WHOLE, 10);
    private static final NodeRoute LISTED = TestRoutes.allowing(PAGES, "10.8.0.0/24");

    /** Node1's ranking of the shared route whose owners include the router pages@docker. */
    private record Ranking(RouterPriorities priorities, FleetWideRoute pages) {
        int below() {
            return priorities.below(pages);
        }

        OptionalInt above() {
            return priorities.above(pages);
        }

        List<String> except() {
            return priorities.except(pages);
        }

        List<String> leftOutOfTheAccessControl() {
            return priorities.guard(pages).orElseThrow().except();
        }
    }

    private static Ranking ranking(Report... reports) {
        Map<NodeName, NodeRoutes> routesByNode = fleet(reports);
        return new Ranking(
                RouterPriorities.of(
                        HERE,
                        EntryPointScheme.HTTPS,
                        FleetRoutersForHostName.byHost(HERE, routesByNode).get(new ClaimedHost(SHOP))),
                TestRoutes.shared(routesByNode, NOW).stream()
                        .filter(sharedRoute -> sharedRoute.owners().values().stream()
                                .anyMatch(route -> route.router().equals(PAGES.router())))
                        .findFirst()
                        .orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "4, 3"})
    void aStandInStaysAboveThePatternsOfServicesYaml(int priority, int standIn) {
        assertThat(ranking(node1(), node2(TestRoutes.ranking(PAGES, priority))).below())
                .isEqualTo(standIn);
    }

    @ParameterizedTest
    @CsvSource({"7, 9", "8, 10", "9, 10", "10, 9", "11, 9"})
    void aStandInLeavesRoomForALowerRouteAndItsAccessControl(int neighbour, int standIn) {
        assertThat(ranking(node1(), node2(PAGES, label("api", API, neighbour))).below())
                .isEqualTo(standIn);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRouterLocalOnlyWithTheSameRuleKeepsItsClientsUnlessItIsLower(int priority) {
        assertThat(ranking(node1().keeping(kept(WHOLE, priority)), node2(TestRoutes.ranking(PAGES, 1)))
                        .below())
                .isEqualTo(-1);
    }

    @Test
    void aLowerRouterLocalOnlyWithTheSameRuleLosesToTheLabelOfAnotherNode() {
        assertThat(ranking(node1().keeping(kept(WHOLE, 5)), node2(PAGES)).below())
                .isEqualTo(9);
    }

    @Test
    void aLabelOfAnotherNodeComesBeforeACatchAllThatNamesItsHost() {
        Report here = node1().keeping(kept(WHOLE, 1)).catching(catchAll(WHOLE + " || HostRegexp(`.+`)", 1));

        assertThat(ranking(here, node2(TestRoutes.ranking(PAGES, 1))).below()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"5, 9", "10, 11", "20, 9"})
    void aStandInRisesOnlyAboveACatchAllOfEqualPriority(int priority, int standIn) {
        assertThat(ranking(node1().catching(catchAll(priority)), node2(PAGES)).below())
                .isEqualTo(standIn);
    }

    @Test
    void aStandbyIsOutrankedBeforeItStarts() {
        assertThat(ranking(node1(), node2(TestRoutes.inTurn(PAGES, NOW))).below())
                .isEqualTo(11);
    }

    @Test
    void noRouterRisesToThePriorityOfARouterWithAnUnknownRule() {
        WildcardRouter unreadable = new WildcardRouter("odd@file", Optional.empty(), 11, EntryPointScheme.HTTPS);

        assertThat(ranking(node1(PAGES).catching(unreadable), node2(PAGES)).above())
                .isEmpty();
        assertThat(ranking(node1().catching(catchAll(10), unreadable), node2(PAGES))
                        .below())
                .isLessThan(11);
    }

    @Test
    void aStandInThatStaysBelowAHigherRouteLeavesNothingOut() {
        Ranking ranking = ranking(node1(), node2(TestRoutes.ranking(PAGES, 3), label("api", API, 4)));

        assertThat(ranking.below()).isEqualTo(3);
        assertThat(ranking.except()).isEmpty();
    }

    @Test
    void theRouterAboveASickLabelLeavesOutTheNextHigherRouteButNotItsOwnCopy() {
        Report there = node2(TestRoutes.ranking(PAGES, 11), label("api", API, 11));

        assertThat(ranking(node1(PAGES), there).except()).containsExactly(API);
    }

    @Test
    void theRouterAboveASickLabelTakesNothingFromAHigherApplicationWithTheSameRule() {
        assertThat(ranking(node1(PAGES), node2(label("notice", WHOLE, 11))).except())
                .containsExactly(WHOLE);
    }

    @Test
    void aSickCopyIsBypassedEvenIfTheFirstCopyHasAnotherName() {
        NodeRoute spare = TestRoutes.since(label("spare", WHOLE, 10), NOW).with(CopyPolicy.ONE_AT_A_TIME);

        assertThat(ranking(node1(spare), node2(PAGES.with(CopyPolicy.ONE_AT_A_TIME)))
                        .above())
                .hasValue(11);
    }

    @Test
    void aFormerLabelOfAnotherApplicationIsNoCopyToWaitFor() {
        assertThat(ranking(node1(label("former", WHOLE, 10).gone(NOW)), node2(PAGES))
                        .above())
                .isEmpty();
    }

    @Test
    void aFormerLabelForPlainHttpDoesNotHideTheLabelForHttps() {
        Ranking ranking = ranking(node1(plain(label("former", WHOLE, 30)).gone(NOW), LISTED));

        assertThat(ranking.above()).hasValue(11);
        assertThat(ranking.priorities().guard(ranking.pages())).isPresent();
    }

    @Test
    void aRenamedRouterIsProtectedWhileItsOldNameIsRemembered() {
        Ranking ranking = ranking(node1(label("old", WHOLE, 5).gone(NOW), LISTED));

        assertThat(ranking.priorities().guard(ranking.pages())).isPresent();
        assertThat(ranking.above()).hasValue(11);
    }

    @Test
    void anAccessControlLeavesOutTheRouteThatHasItsPriority() {
        Report here = node1(LISTED, label("api", API, 11));

        assertThat(ranking(here).leftOutOfTheAccessControl()).containsExactly(API);
        assertThat(ranking(here.keeping(kept(ADMIN, 50))).leftOutOfTheAccessControl())
                .containsExactly(API);
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10, 12})
    void anAccessControlLeavesOutNoRouteOfAnotherPriority(int priority) {
        assertThat(ranking(node1(LISTED, label("api", API, priority))).leftOutOfTheAccessControl())
                .isEmpty();
    }

    @Test
    void anAccessControlKeepsItsRequestsFromACatchAllAndFromARouterLocalOnly() {
        assertThat(ranking(node1(LISTED).catching(catchAll("PathPrefix(`/api`)", 11)))
                        .leftOutOfTheAccessControl())
                .isEmpty();
        assertThat(ranking(node1(LISTED).keeping(kept(API, 11))).leftOutOfTheAccessControl())
                .isEmpty();
    }

    @Test
    void aHigherCopyDoesNotSwitchTheAccessControlOff() {
        assertThat(ranking(node1(LISTED), node2(TestRoutes.ranking(LISTED, 11))).leftOutOfTheAccessControl())
                .isEmpty();
    }
}
