package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.certificates.order.OrderingFleet.SHOP;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.LetsEncryptModel.Issue;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.certificates.store.CertificateRanking;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who orders, and how often, when things fail. */
@Tag("untimed")
class OrderTurnsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final OrderingFleet fleet = new OrderingFleet(7, Duration.ofDays(45), 1);
    private final LetsEncryptModel ca = fleet.ca;

    @AfterEach
    void noLimitWasMet() {
        assertThat(ca.limitsMet).isEmpty();
    }

    @Test
    void sevenNodesThatStartAtOnceMakeOneOrder() {
        fleet.run(Duration.ofDays(1));

        assertThat(ca.issues).singleElement().satisfies(issue -> {
            assertThat(issue.at()).isBefore(OrderingFleet.BEGIN.plus(MINUTE));
            assertThat(fleet.served()).containsExactly(issue.certificate());
        });
    }

    @Test
    void ofSevenClaimsAtTheSameInstantOneGoesOn() {
        fleet.nodes.forEach(node -> node.see(fleet.wanted, List.of(), List.of(), fleet.now));
        assertThat(fleet.nodes).allMatch(node -> node.planner.claim(fleet.now));
        Map<SimulatedOrderer, NodeCertificateOrderStatus> told =
                fleet.nodes.stream().collect(Collectors.toMap(node -> node, node -> node.planner.report()));

        fleet.nodes.forEach(node -> node.see(
                fleet.wanted,
                List.of(),
                fleet.nodes.stream().filter(peer -> peer != node).map(told::get).toList(),
                fleet.now));

        assertThat(fleet.nodes.stream().flatMap(node -> node.planner.claimed(fleet.now).stream()))
                .hasSize(1);
    }

    @Test
    void theNodeThatOrderedRenewsInTheCasWindowFreeOfLimits() {
        fleet.run(Duration.ofDays(100));

        assertThat(ca.issues).extracting(Issue::exempt).containsExactly(false, true, true, true);
    }

    @Test
    void aWindowThatTheAuthorityMovesIsFollowedWithinSixHours() {
        fleet.run(Duration.ofDays(3));
        ca.wantsRenewed(ca.issues.getLast().certificate(), fleet.now);

        fleet.run(Duration.ofHours(6).plus(MINUTE));

        assertThat(ca.issues).hasSize(2);
    }

    @Test
    void whenTheNodeThatOrderedIsDeadTheNextOneRenewsWithoutTheExemption() {
        fleet.run(MINUTE);
        fleet.lastOrderer().die();

        fleet.run(Duration.ofDays(31));

        assertThat(ca.issues).extracting(Issue::exempt).containsExactly(false, false);
        assertThat(fleet.served()).containsExactly(ca.issues.getLast().certificate());
    }

    @Test
    void aNodeThatCannotMeetTheChallengeIsSkipped() {
        fleet.nodes.stream().limit(6).forEach(node -> node.cannotProve = true);

        fleet.run(Duration.ofMinutes(2));

        assertThat(fleet.lastOrderer()).isSameAs(fleet.nodes.getLast());
    }

    @Test
    void aFleetThatIsCutInTwoOrdersOnceOnEachSideAndTheNewerCertificateWins() {
        fleet.run(MINUTE);
        fleet.nodes.stream().limit(3).forEach(node -> node.side = 1);
        fleet.run(Duration.ofDays(32));
        assertThat(fleet.served()).hasSize(2);

        fleet.nodes.forEach(node -> node.side = 0);
        fleet.run(Duration.ofDays(2));

        assertThat(ca.issues).hasSize(3);
        assertThat(fleet.served())
                .containsExactly(CertificateRanking.of(
                                ca.issues.stream().map(Issue::certificate).toList(), fleet.now)
                        .get(SHOP));
    }

    @Test
    void aNodeThatDiesBetweenIssueAndTellingCostsOneOrderMore() {
        fleet.nodes.forEach(node -> node.diesAfterIssue = true);
        fleet.run(Duration.ofSeconds(1));
        fleet.nodes.forEach(node -> node.diesAfterIssue = false);

        fleet.run(Duration.ofMinutes(5));

        assertThat(ca.issues).hasSize(2);
        assertThat(fleet.served()).containsExactly(ca.issues.getLast().certificate());
    }

    @Test
    void aNodeThatDiesInEveryOrderAndIsRestartedUsesUpNoLimit() {
        SimulatedOrderer alone = fleet.nodes.getFirst();
        fleet.nodes.forEach(SimulatedOrderer::die);

        for (int minutes = 0; minutes < 7 * 24 * 60; minutes += 10) {
            alone.die();
            alone.start(fleet.now);
            alone.diesAfterIssue = true;
            fleet.run(Duration.ofMinutes(10));
        }

        assertThat(ca.issues).hasSizeBetween(4, 9);
    }

    @Test
    void aRestartDuringTheSelfTestCostsNothing() {
        SimulatedOrderer node = fleet.nodes.getFirst();
        node.see(fleet.wanted, List.of(), List.of(), fleet.now);
        node.planner.claim(fleet.now);
        assertThat(node.planner.claimed(fleet.now)).isNotEmpty();

        node.die();
        node.start(fleet.now);

        assertThat(node.planner.report().history()).isEmpty();
    }

    @Test
    void aNodeThatWasAwayTakesTheNewCertificateAndOrdersNothing() {
        fleet.run(MINUTE);
        SimulatedOrderer away = fleet.lastOrderer();
        away.die();
        fleet.run(Duration.ofDays(50));

        away.start(fleet.now);
        fleet.run(Duration.ofDays(1));

        assertThat(ca.issues).hasSize(2);
        assertThat(fleet.served()).hasSize(1);
    }

    @Test
    void aNodeThatCannotFetchWhatItsPeersHaveOrdersItsOwnAfterTenMinutes() {
        SimulatedOrderer deaf = fleet.nodes.getFirst();
        deaf.die();
        fleet.run(Duration.ofDays(2));
        deaf.cannotFetch = true;
        deaf.start(fleet.now);

        fleet.run(Duration.ofMinutes(9));
        assertThat(ca.issues).hasSize(1);

        fleet.run(Duration.ofMinutes(20));
        assertThat(fleet.lastOrderer()).isSameAs(deaf);
    }

    @Test
    void whileTheAuthorityIsDownTheOldCertificateServesAndEveryNodeShowsTheFailure() {
        fleet.run(Duration.ofDays(29));
        ca.down = true;
        fleet.run(Duration.ofDays(2));
        assertThat(fleet.nodes)
                .allSatisfy(node -> assertThat(OrderStatusList.of(node.planner, fleet.now)
                                .getFirst()
                                .failure())
                        .isPresent());

        ca.down = false;
        fleet.run(Duration.ofMinutes(11));

        assertThat(ca.issues).hasSize(2);
        assertThat(fleet.nodes)
                .allSatisfy(node -> assertThat(OrderStatusList.of(node.planner, fleet.now)
                                .getFirst()
                                .failure())
                        .isEmpty());
    }

    @Test
    void failuresCountForTheFleetAndOutliveRestarts() {
        ca.failsValidation = names -> true;

        for (int hours = 0; hours < 60; hours++) {
            fleet.run(Duration.ofHours(1));
            fleet.nodes.forEach(SimulatedOrderer::die);
            fleet.nodes.forEach(node -> node.start(fleet.now));
        }

        List<Instant> tried = ca.failedValidations;
        assertThat(IntStream.range(1, tried.size())
                        .mapToObj(at -> Duration.between(tried.get(at - 1), tried.get(at))
                                .toMinutes()))
                .containsExactly(1L, 10L, 100L, 1440L, 1440L);
    }

    @Test
    void aRetryAfterHoldsEveryNodeAlsoAgainstForce() {
        fleet.run(MINUTE);
        OrderException limited =
                new OrderException(OrderException.Kind.REFUSED, "too many", "wait", Duration.ofHours(5));
        fleet.nodes.getFirst().planner.failed(SHOP, limited, fleet.now);
        fleet.nodes.getLast().planner.force(names -> true);

        fleet.run(Duration.ofHours(5).minus(MINUTE));
        assertThat(ca.issues).hasSize(1);

        fleet.run(Duration.ofMinutes(2));
        assertThat(ca.issues).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {-60, 40, 400})
    void nodesWhoseClocksAreWrongOrderNeitherEarlyNorLate(int days) {
        fleet.run(MINUTE);
        fleet.nodes.forEach(node -> node.clockIsOffBy(Duration.ofDays(days)));

        fleet.run(Duration.ofDays(29));
        assertThat(ca.issues).hasSize(1);

        fleet.run(Duration.ofDays(2));
        assertThat(ca.issues).hasSize(2);
    }

    @Test
    void anAuthorityThatAlwaysWantsARenewalGetsOneADayAtMost() {
        fleet.watcher = () -> ca.issues.forEach(issue -> ca.wantsRenewed(issue.certificate(), issue.at()));

        fleet.run(Duration.ofDays(30));

        assertThat(ca.issues).hasSizeBetween(15, 30);
    }

    @Test
    void anOperatorWhoRenewsAgainAndAgainGetsFiveAtOnceAndMeetsNoLimit() {
        for (int times = 0; times < 10; times++) {
            fleet.run(MINUTE);
            fleet.nodes.get(times % 7).planner.force(names -> true);
        }
        fleet.run(Duration.ofHours(1));

        assertThat(ca.issues).hasSize(5);
    }

    @Test
    void manyNamesOfOneDomainAreOrderedFortyAWeek() {
        fleet.nodes.stream().skip(2).forEach(SimulatedOrderer::die);
        fleet.wanted = IntStream.range(0, 70)
                .mapToObj(n -> new RequiredCertificate(CertificateNames.of("app" + n + ".example.org"), false))
                .toList();

        fleet.run(Duration.ofDays(6));
        assertThat(ca.issues).hasSizeBetween(40, 41);
        assertThat(OrderStatusList.of(fleet.nodes.getFirst().planner, fleet.now))
                .anyMatch(order -> order.state().contains("40 new certificates in a week"));

        fleet.run(Duration.ofDays(2));
        assertThat(ca.issues).hasSize(70);
    }

    @Test
    void aPeerThatOffersNamesOfManyDomainsGetsAHundredAWeek() {
        fleet.nodes.stream().skip(1).forEach(SimulatedOrderer::die);
        fleet.wanted = IntStream.range(0, 120)
                .mapToObj(n -> new RequiredCertificate(CertificateNames.of("www.example" + n + ".org"), false))
                .toList();

        fleet.run(Duration.ofHours(6));

        assertThat(ca.issues).hasSize(100);
    }

    @ParameterizedTest
    @CsvSource({"app%d.example.org, this domain has had 40", "www.example%d.org, the fleet has had 100"})
    void ofMoreNamesThanARateLimitEachIsIssuedOrNamesTheRateLimit(String pattern, String rateLimit) {
        fleet.nodes.stream().skip(3).forEach(SimulatedOrderer::die);
        fleet.wanted = IntStream.range(0, 103)
                .mapToObj(n -> new RequiredCertificate(CertificateNames.of(pattern.formatted(n)), false))
                .toList();

        fleet.run(Duration.ofMinutes(10));

        assertThat(fleet.up())
                .allSatisfy(node -> assertThat(OrderStatusList.of(node.planner, fleet.now))
                        .hasSize(103)
                        .filteredOn(order -> !node.held.containsKey(order.names()))
                        .isNotEmpty()
                        .allMatch(order -> order.state().startsWith(rateLimit)));
    }

    @Test
    void anImportedCertificateSparesTheOrderUntilItsLastWeek() {
        CertificateMetadata bought = new CertificateMetadata(
                CertificateNames.of("*.example.org"),
                fleet.now,
                fleet.now.plus(Duration.ofDays(90)),
                "0".repeat(64),
                CertificateOrigin.importedBy(new NodeName("node1")),
                0);
        fleet.nodes.getFirst().take(bought, fleet.now);

        fleet.run(Duration.ofDays(82));
        assertThat(ca.issues).isEmpty();

        fleet.run(Duration.ofDays(2));
        assertThat(ca.issues).hasSize(1);
    }

    @Test
    void ordersThatAreUnderWayStayAnnouncedAndGetNoMoreCertificatesThanTheRateLimitHas() {
        SimulatedOrderer node = new OrderingFleet(1, Duration.ofDays(90), 1).nodes.getFirst();
        OrderPlanner planner = node.planner;
        Instant now = OrderingFleet.BEGIN;
        List<RequiredCertificate> wanted = IntStream.range(0, 45)
                .mapToObj(
                        number -> new RequiredCertificate(CertificateNames.of("app" + number + ".example.org"), false))
                .toList();
        node.see(wanted, List.of(), List.of(), now);
        planner.claim(now);
        planner.claimed(now).forEach(set -> planner.placing(set.names(), now));
        assertThat(planner.underWay()).hasSize(45);

        int issued = 0;
        for (; !planner.underWay().isEmpty(); issued++) {
            CertificateNames names = planner.underWay().iterator().next();
            planner.issuing(names);
            planner.issued(names, Optional.empty(), false, now);
            if (planner.needsClaim(now)) {
                planner.claim(now);
            }
            planner.claimed(now);
        }

        assertThat(issued).isEqualTo(40);
    }
}
