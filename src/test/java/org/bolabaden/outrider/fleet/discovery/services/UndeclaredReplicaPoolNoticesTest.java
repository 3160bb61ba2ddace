package org.bolabaden.outrider.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.advertised.Offers.NOW;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.routes.ReplicaTrafficPolicy;
import org.bolabaden.outrider.fleet.discovery.advertised.AdvertisedRoute;
import org.bolabaden.outrider.fleet.discovery.advertised.Offers;
import org.junit.jupiter.api.Test;

/** The operator is told once when a name becomes a pool. */
class UndeclaredReplicaPoolNoticesTest {
    private static final AdvertisedRoute LEDGER = Offers.route("ledger.example.org");
    private static final UndeclaredReplicaPoolNotices.Present POOL = beside(LEDGER);

    private static UndeclaredReplicaPoolNotices.Present beside(AdvertisedRoute... second) {
        return ofTraefik(Offers.shared(
                Map.of(Offers.HERE, Offers.at("10.8.0.1", LEDGER), Offers.OTHER, Offers.at("10.8.0.2", second)), NOW));
    }

    private static UndeclaredReplicaPoolNotices.Present ofTraefik(List<FleetWideRoute> routes) {
        return UndeclaredReplicaPoolNotices.Present.of(routes, (_, _) -> false, Set.of(), List.of());
    }

    @Test
    void aSecondCopyIsToldOnceAndItsRestartIsNoNews() {
        UndeclaredReplicaPoolNotices single = new UndeclaredReplicaPoolNotices(Map.of()).after(beside(), NOW);

        assertThat(single.events(POOL)).singleElement().asString().contains("node1, node2", "outrider.copies=single");
        assertThat(single.after(POOL, NOW).after(beside(), NOW).events(POOL)).isEmpty();
    }

    @Test
    void aCopyThatStartsAfterTheOtherHasEndedIsNoPool() {
        UndeclaredReplicaPoolNotices.Present moved = beside(LEDGER.gone(NOW.minusSeconds(10)));

        assertThat(new UndeclaredReplicaPoolNotices(Map.of()).events(moved)).isEmpty();
        assertThat(new UndeclaredReplicaPoolNotices(Map.of()).note(moved, NOW)).isEmpty();
    }

    @Test
    void aCopyWhoseNodeLacksItsContainerMakesNoPoolThoughItsRouteStillCounts() {
        List<FleetWideRoute> routes = Offers.shared(
                Map.of(Offers.HERE, Offers.at("10.8.0.1", LEDGER), Offers.OTHER, Offers.at("10.8.0.2", LEDGER)), NOW);

        UndeclaredReplicaPoolNotices.Present moved = UndeclaredReplicaPoolNotices.Present.of(
                routes, (node, _) -> node.equals(Offers.HERE), Set.of(), List.of());

        assertThat(moved.pools()).isEmpty();
    }

    @Test
    void statusNamesThePoolForADay() {
        UndeclaredReplicaPoolNotices told = new UndeclaredReplicaPoolNotices(Map.of()).after(POOL, NOW);

        assertThat(told.note(POOL, NOW).orElseThrow().title())
                .isEqualTo("ledger.example.org is now load-balanced across nodes");
        assertThat(told.note(POOL, NOW.plusSeconds(60)).orElseThrow().since()).isEqualTo(NOW);
        assertThat(told.note(POOL, NOW.plus(Duration.ofDays(1)))).isEmpty();
    }

    @Test
    void statusNamesTheLatestOfSeveralPools() {
        AdvertisedRoute blog = Offers.route("blog.example.org");
        UndeclaredReplicaPoolNotices.Present both = ofTraefik(Offers.shared(
                Map.of(
                        Offers.HERE, Offers.at("10.8.0.1", blog, LEDGER),
                        Offers.OTHER, Offers.at("10.8.0.2", blog, LEDGER)),
                NOW));
        UndeclaredReplicaPoolNotices told =
                new UndeclaredReplicaPoolNotices(Map.of("blog.example.org", NOW.minusSeconds(60))).after(both, NOW);

        assertThat(told.note(both, NOW).orElseThrow().title())
                .isEqualTo("ledger.example.org and 1 more are now load-balanced across nodes");
    }

    @Test
    void aPoolThatALabelAsksForIsNoNews() {
        assertThat(new UndeclaredReplicaPoolNotices(Map.of()).events(beside(LEDGER.with(ReplicaTrafficPolicy.POOL))))
                .isEmpty();
    }
}
