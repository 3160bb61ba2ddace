package org.bolabaden.outrider.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.routes.TestRoutes.NOW;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.TestRoutes;
import org.junit.jupiter.api.Test;

/** The operator is told once when a name becomes a pool. */
class UndeclaredPoolWarningsTest {
    private static final NodeRoute LEDGER = TestRoutes.route("ledger.example.org");
    private static final UndeclaredPoolWarnings.Present POOL = beside(LEDGER);

    private static UndeclaredPoolWarnings.Present beside(NodeRoute... second) {
        return ofTraefik(TestRoutes.shared(
                Map.of(
                        TestRoutes.HERE,
                        TestRoutes.at("10.8.0.1", LEDGER),
                        TestRoutes.OTHER,
                        TestRoutes.at("10.8.0.2", second)),
                NOW));
    }

    private static UndeclaredPoolWarnings.Present ofTraefik(List<FleetWideRoute> routes) {
        return UndeclaredPoolWarnings.Present.of(routes, (_, _) -> false, Set.of(), List.of());
    }

    @Test
    void aSecondCopyIsToldOnceAndItsRestartIsNotReported() {
        UndeclaredPoolWarnings single = new UndeclaredPoolWarnings(Map.of()).after(beside(), NOW);

        assertThat(single.events(POOL)).singleElement().asString().contains("node1, node2", "outrider.copies=single");
        assertThat(single.after(POOL, NOW).after(beside(), NOW).events(POOL)).isEmpty();
    }

    @Test
    void aCopyThatStartsAfterTheOtherHasEndedIsNoPool() {
        UndeclaredPoolWarnings.Present moved = beside(LEDGER.gone(NOW.minusSeconds(10)));

        assertThat(new UndeclaredPoolWarnings(Map.of()).events(moved)).isEmpty();
        assertThat(new UndeclaredPoolWarnings(Map.of()).note(moved, NOW)).isEmpty();
    }

    @Test
    void aCopyWhoseNodeLacksItsContainerMakesNoPoolThoughItsRouteStillCounts() {
        List<FleetWideRoute> routes = TestRoutes.shared(
                Map.of(
                        TestRoutes.HERE,
                        TestRoutes.at("10.8.0.1", LEDGER),
                        TestRoutes.OTHER,
                        TestRoutes.at("10.8.0.2", LEDGER)),
                NOW);

        UndeclaredPoolWarnings.Present moved = UndeclaredPoolWarnings.Present.of(
                routes, (node, _) -> node.equals(TestRoutes.HERE), Set.of(), List.of());

        assertThat(moved.pools()).isEmpty();
    }

    @Test
    void statusNamesThePoolForADay() {
        UndeclaredPoolWarnings reported = new UndeclaredPoolWarnings(Map.of()).after(POOL, NOW);

        assertThat(reported.note(POOL, NOW).orElseThrow().title())
                .isEqualTo("ledger.example.org is now load-balanced across nodes");
        assertThat(reported.note(POOL, NOW.plusSeconds(60)).orElseThrow().since())
                .isEqualTo(NOW);
        assertThat(reported.note(POOL, NOW.plus(Duration.ofDays(1)))).isEmpty();
    }

    @Test
    void statusNamesTheLatestOfSeveralPools() {
        NodeRoute blog = TestRoutes.route("blog.example.org");
        UndeclaredPoolWarnings.Present both = ofTraefik(TestRoutes.shared(
                Map.of(
                        TestRoutes.HERE, TestRoutes.at("10.8.0.1", blog, LEDGER),
                        TestRoutes.OTHER, TestRoutes.at("10.8.0.2", blog, LEDGER)),
                NOW));
        UndeclaredPoolWarnings reported =
                new UndeclaredPoolWarnings(Map.of("blog.example.org", NOW.minusSeconds(60))).after(both, NOW);

        assertThat(reported.note(both, NOW).orElseThrow().title())
                .isEqualTo("ledger.example.org and 1 more are now load-balanced across nodes");
    }

    @Test
    void aPoolThatALabelAsksForIsNotReported() {
        assertThat(new UndeclaredPoolWarnings(Map.of()).events(beside(LEDGER.with(CopyPolicy.POOL))))
                .isEmpty();
    }
}
