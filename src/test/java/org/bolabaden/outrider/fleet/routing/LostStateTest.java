package org.bolabaden.outrider.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.routes.Offers.HERE;
import static org.bolabaden.outrider.fleet.discovery.routes.Offers.NOW;
import static org.bolabaden.outrider.fleet.discovery.routes.Offers.OTHER;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.RegistrySection;
import org.bolabaden.outrider.fleet.discovery.routes.HostNameOwnershipTimestamp;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.Offers;
import org.bolabaden.outrider.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.fleet.routing.reports.HostOwnershipTimestampReport;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * node1 has had a name for a day, and loses its state directory. It runs a release without ranks, and node2 has a
 * rival.
 */
class LostStateTest {

    private static final Instant YESTERDAY = NOW.minusSeconds(86_400);
    private static final Instant AN_HOUR_AGO = NOW.minusSeconds(3_600);
    private static final HostOwnershipTimestampReport JUST_BEGUN =
            new HostOwnershipTimestampReport(Optional.of(NOW), List.of());
    private static final LocalRoutingReport NOTHING_YET =
            new LocalRoutingReport(Optional.empty(), List.of(), JUST_BEGUN);

    private static final PublishedPortService SITE =
            new PublishedPortService(RegistrySection.HTTP, "ledger.example.org", 0, 8080, Optional.empty());

    @TempDir
    Path directory;

    private DecidingNode node2;

    @BeforeEach
    void node2HasRunForADay() throws Exception {
        node2 = new DecidingNode(OTHER, directory, YESTERDAY)
                .besideEarlierRelease()
                .runs(SITE);
    }

    private static LocalRoutingReport ledger(Instant since, HostOwnershipTimestampReport ages) {
        return new LocalRoutingReport(
                Optional.of(Offers.at("10.8.0.1", Offers.inTurn(Offers.route("ledger.example.org"), since))),
                List.of(),
                ages);
    }

    private static Optional<Instant> ledgerSince(RoutingDecision decided) {
        return Optional.ofNullable(
                        decided.discovered().orElseThrow().saved().routes().get(HERE))
                .map(routes -> routes.routes().getFirst().since());
    }

    private static PublishedPortService db(String project, Instant since) {
        return new PublishedPortService(
                RegistrySection.TCP, "db", 5432, 15432, Optional.empty(), Optional.of(project), since);
    }

    @ParameterizedTest
    @CsvSource({"9, true", "11, false"})
    void aNodeKeepsItsAgeUnlessItWasDeadForLongAlsoIfItsFirstAnswerHasNoOffers(int minutesDead, boolean keepsItsAge) {
        node2.hears(ledger(YESTERDAY, HostOwnershipTimestampReport.NONE))
                .knowsDead(Map.of(HERE, NOW.minusSeconds(60L * minutesDead)))
                .decides(NOW);
        node2.hears(NOTHING_YET).knowsDead(Map.of()).decides(NOW);

        assertThat(ledgerSince(node2.hears(ledger(NOW, JUST_BEGUN)).decides(NOW)))
                .contains(keepsItsAge ? YESTERDAY : NOW);
    }

    @Test
    void aNodeThatHasKeptItsStateIsBelieved() {
        node2.hears(ledger(YESTERDAY, HostOwnershipTimestampReport.NONE)).decides(NOW);

        assertThat(ledgerSince(node2.hears(ledger(NOW, HostOwnershipTimestampReport.NONE))
                        .decides(NOW)))
                .contains(NOW);
    }

    @Test
    void aContainerThatComesMuchLaterIsNew() {
        Instant later = NOW.plusSeconds(3_600);
        node2.hears(ledger(YESTERDAY, HostOwnershipTimestampReport.NONE)).decides(NOW);
        node2.hears(NOTHING_YET).decides(NOW);

        assertThat(ledgerSince(node2.hears(ledger(later, HostOwnershipTimestampReport.NONE))
                        .decides(later)))
                .contains(later);
    }

    @Test
    void theOffersOfANodeThatAnswersWithoutAnyHoldForTenMinutes() {
        node2.hears(ledger(YESTERDAY, HostOwnershipTimestampReport.NONE)).decides(NOW);
        node2.hears(NOTHING_YET).decides(NOW);

        assertThat(ledgerSince(node2.decides(NOW.plusSeconds(599)))).isPresent();
        assertThat(ledgerSince(node2.decides(NOW.plusSeconds(600)))).isEmpty();
    }

    @Test
    void theseTenMinutesBeginAnewWhenItHasToldOffers() {
        node2.hears(ledger(YESTERDAY, HostOwnershipTimestampReport.NONE)).decides(NOW);
        node2.hears(NOTHING_YET).decides(NOW);
        node2.hears(ledger(YESTERDAY, JUST_BEGUN)).decides(NOW.plusSeconds(300));

        assertThat(ledgerSince(node2.hears(NOTHING_YET).decides(NOW.plusSeconds(700))))
                .isPresent();
    }

    @Test
    void aStoppedOwnerWithAGuardStillCompetesByItsAge() {
        NodeRoute guarded = Offers.allowing(Offers.route("ledger.example.org"), "10.0.0.0/8");
        NodeRoute stopped = guarded.since(YESTERDAY).gone(NOW);
        LocalRoutingReport node1 = new LocalRoutingReport(
                Optional.of(Offers.at("10.8.0.1", stopped)), List.of(), HostOwnershipTimestampReport.NONE);

        assertThat(node2.hears(node1).decides(NOW).report().ages().remembered())
                .extracting(HostNameOwnershipTimestamp::since)
                .containsExactly(YESTERDAY);
    }

    @Test
    void aNodeWithStateIgnoresWhatPeersRemember() throws Exception {
        DecidingNode node1 = new DecidingNode(HERE, directory, AN_HOUR_AGO).runs(db("shop", NOW));
        HostOwnershipTimestampReport told = new HostOwnershipTimestampReport(
                Optional.empty(),
                List.of(new HostNameOwnershipTimestamp(HERE, db("shop", NOW).key(), YESTERDAY)));

        RoutingDecision decided = node1.restarted(node1.decides(NOW), NOW)
                .besideEarlierRelease()
                .hears(new LocalRoutingReport(Optional.empty(), List.of(), told))
                .decides(NOW);

        assertThat(decided.report().containers()).containsExactly(db("shop", NOW));
    }

    @Test
    void aNodeWithoutStateTakesWhatAnEarlierReleaseRemembers() throws Exception {
        HostOwnershipTimestampReport told = new HostOwnershipTimestampReport(
                Optional.empty(), List.of(new HostNameOwnershipTimestamp(HERE, SITE.key(), YESTERDAY)));
        DecidingNode node1 =
                new DecidingNode(HERE, directory, NOW).besideEarlierRelease().runs(SITE);

        assertThat(node1.decides(NOW).report().ages()).isEqualTo(JUST_BEGUN);
        assertThat(node1.hears(new LocalRoutingReport(Optional.empty(), List.of(), told))
                        .decides(NOW)
                        .report()
                        .containers())
                .containsExactly(SITE.since(YESTERDAY));
    }

    @Test
    void noAgeIsToldForAPort() {
        LocalRoutingReport node1 = new LocalRoutingReport(
                Optional.empty(), List.of(db("shop", YESTERDAY)), HostOwnershipTimestampReport.NONE);

        assertThat(node2.runs(db("blog", AN_HOUR_AGO))
                        .hears(node1)
                        .decides(NOW)
                        .report()
                        .ages()
                        .remembered())
                .isEmpty();
    }
}
