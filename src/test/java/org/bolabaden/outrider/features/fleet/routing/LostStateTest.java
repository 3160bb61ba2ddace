package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** node1 has had a name for a day, and loses its state directory. node2 has a rival. */
class LostStateTest {

    private static final Instant YESTERDAY = NOW.minusSeconds(86_400);
    private static final LocalRoutingReport NOTHING_YET = new LocalRoutingReport(Optional.empty(), List.of());

    private static final PublishedPortService SITE =
            new PublishedPortService(RegistrySection.HTTP, "ledger.example.org", 0, 8080, Optional.empty());

    @TempDir
    Path directory;

    private DecidingNode node2;

    @BeforeEach
    void node2HasRunForADay() throws Exception {
        node2 = new DecidingNode(OTHER, directory, YESTERDAY).runs(SITE);
    }

    private static LocalRoutingReport holderReport(Instant since) {
        return new LocalRoutingReport(
                Optional.of(
                        TestRoutes.at("10.8.0.1", TestRoutes.inTurn(TestRoutes.route("ledger.example.org"), since))),
                List.of());
    }

    private static Optional<Instant> rankedSince(RoutingDecision decision) {
        return Optional.ofNullable(
                        decision.discovered().orElseThrow().saved().routes().get(HERE))
                .map(routes -> routes.routes().getFirst().since());
    }

    private static PublishedPortService db(String project, Instant since) {
        return new PublishedPortService(
                RegistrySection.TCP, "db", 5432, 15432, Optional.empty(), Optional.of(project), since);
    }

    @ParameterizedTest
    @CsvSource({"9, true", "11, false"})
    void aNodeKeepsItsAgeUnlessItWasDeadForLongAlsoIfItsFirstResponseHasNoRoutes(int minutesDead, boolean keepsItsAge) {
        node2.hears(holderReport(YESTERDAY))
                .knowsDead(Map.of(HERE, NOW.minusSeconds(60L * minutesDead)))
                .decides(NOW);
        node2.hears(NOTHING_YET).knowsDead(Map.of()).decides(NOW);

        assertThat(rankedSince(node2.hears(holderReport(NOW)).decides(NOW))).contains(keepsItsAge ? YESTERDAY : NOW);
    }

    @Test
    void theRoutesOfANodeThatAnswersWithoutAnyHoldForTenMinutes() {
        node2.hears(holderReport(YESTERDAY)).decides(NOW);
        node2.hears(NOTHING_YET).decides(NOW);

        assertThat(rankedSince(node2.decides(NOW.plusSeconds(599)))).isPresent();
        assertThat(rankedSince(node2.decides(NOW.plusSeconds(600)))).isEmpty();
    }

    @Test
    void theseTenMinutesBeginAnewWhenItHasToldRoutes() {
        node2.hears(holderReport(YESTERDAY)).decides(NOW);
        node2.hears(NOTHING_YET).decides(NOW);
        node2.hears(holderReport(YESTERDAY)).decides(NOW.plusSeconds(300));

        assertThat(rankedSince(node2.hears(NOTHING_YET).decides(NOW.plusSeconds(700))))
                .isPresent();
    }

    @Test
    void aStoppedOwnerWithAnAccessControlStillCompetesByItsAge() {
        NodeRoute restricted = TestRoutes.allowing(TestRoutes.route("ledger.example.org"), "10.0.0.0/8");
        NodeRoute stopped = restricted.since(YESTERDAY).gone(NOW);
        LocalRoutingReport node1 = new LocalRoutingReport(Optional.of(TestRoutes.at("10.8.0.1", stopped)), List.of());

        assertThat(node2.hears(node1).decides(NOW).report().holders().ranks())
                .filteredOn(rank -> rank.claim().node().equals(HERE))
                .extracting(ClaimRank::since)
                .containsExactly(YESTERDAY);
    }

    @Test
    void aPortHasNoRank() {
        LocalRoutingReport node1 = new LocalRoutingReport(Optional.empty(), List.of(db("shop", YESTERDAY)));

        assertThat(node2.runs(db("blog", NOW.minusSeconds(3_600)))
                        .hears(node1)
                        .decides(NOW)
                        .report()
                        .holders()
                        .ranks())
                .isEmpty();
    }
}
