package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.Http01TokenFetcher;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.certificates.store.CertificateOrderService;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the fleet asks again after the CA has refused a challenge. */
@Tag("untimed")
class RetriesTest {
    private static final InetAddress LIVE = InetAddress.ofLiteral("198.51.100.1");
    private static final InetAddress DEAD = InetAddress.ofLiteral("198.51.100.3");

    private final OrderingFleet fleet = new OrderingFleet(2, Duration.ofDays(45), 1);
    private final LetsEncryptModel ca = fleet.ca;

    @AfterEach
    void noLimitWasMet() {
        assertThat(ca.limitsMet).isEmpty();
    }

    private void nodesSee(List<InetAddress> addresses, Http01TokenFetcher.Miss... misses) {
        fleet.nodes.forEach(node -> node.selfTest = host -> new Http01SelfTestResult(host, addresses, List.of(misses)));
    }

    private void refuse(String problem) {
        ca.problem = problem;
        ca.failsValidation = names -> true;
    }

    private CertificateOrderService.Failure shownBy(SimulatedOrderer node) {
        return OrderStatusList.of(node.planner, fleet.now).getFirst().failure().orElseThrow();
    }

    @Test
    void withADeadNodeInDnsTheFleetAsksAsOftenAsItMayAndEveryNodeNamesTheAddress() {
        nodesSee(List.of(LIVE, DEAD), new Http01TokenFetcher.Miss(DEAD, 0, false));
        refuse("connection");

        fleet.run(Duration.ofMinutes(3));
        assertThat(ca.failedValidations).hasSize(4);
        fleet.run(Duration.ofMinutes(60));
        assertThat(ca.failedValidations).hasSize(9);
        assertThat(fleet.nodes)
                .allSatisfy(node -> assertThat(shownBy(node).remedy())
                        .contains("198.51.100.3")
                        .doesNotContain("198.51.100.1"));

        ca.failsValidation = names -> false;
        fleet.run(Duration.ofMinutes(13));
        assertThat(ca.issues).hasSize(1);
    }

    /** Let's Encrypt blocks a name after 1,152 failures in a row, and forgives one a day. */
    @Test
    void aNameThatNeverPassesEndsAtOneAttemptADay() {
        nodesSee(List.of(DEAD), new Http01TokenFetcher.Miss(DEAD, 0, false));
        refuse("connection");

        fleet.run(Duration.ofDays(11));

        assertThat(ca.failedValidations).hasSizeBetween(33, 32 + 11);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 30, 600})
    void aNameThatGetsItsRecordLaterIsOrderedAtOnce(int minutes) {
        nodesSee(List.of());
        refuse("dns");
        fleet.run(Duration.ofMinutes(minutes));
        assertThat(shownBy(fleet.nodes.getFirst()).remedy()).startsWith("shop.example.org has no address in DNS");
        assertThat(ca.failedValidations).hasSizeLessThan(5);

        nodesSee(List.of(LIVE));
        ca.failsValidation = names -> false;
        fleet.nodes.forEach(node -> node.planner.moved(OrderingFleet.SHOP));
        fleet.run(Duration.ofSeconds(10));

        assertThat(ca.issues).hasSize(1);
    }

    @Test
    void aServerThatIsMendedIsNoticedWithinTenMinutesAlsoAfterARestart() {
        nodesSee(List.of(LIVE), new Http01TokenFetcher.Miss(LIVE, 404, false));
        refuse("unauthorized");
        fleet.run(Duration.ofHours(5));
        fleet.nodes.forEach(SimulatedOrderer::die);
        fleet.nodes.forEach(node -> node.start(fleet.now));
        fleet.run(Duration.ofHours(1));
        assertThat(ca.failedValidations).hasSize(4);

        nodesSee(List.of(LIVE));
        ca.failsValidation = names -> false;
        fleet.run(Duration.ofMinutes(11));

        assertThat(ca.issues).hasSize(1);
    }

    @Test
    void addressesThatChangeAtEveryLookMeetNoLimit() {
        refuse("unauthorized");
        fleet.nodes.forEach(node -> node.selfTest = host -> {
            InetAddress next = InetAddress.ofLiteral("203.0.113." + ca.failedValidations.size() % 250);
            return new Http01SelfTestResult(
                    host, List.of(next), List.of(new Http01TokenFetcher.Miss(next, 403, false)));
        });

        fleet.run(Duration.ofDays(3));

        assertThat(ca.failedValidations).hasSizeBetween(32, 33 + 3 * 6);
    }

    @Test
    void anOperatorWhoRenewsIsNotMadeToWait() {
        refuse("caa");
        fleet.run(Duration.ofHours(2));
        assertThat(ca.failedValidations).hasSize(4);

        fleet.nodes.getFirst().planner.force(names -> true);
        fleet.run(Duration.ofSeconds(10));

        assertThat(ca.failedValidations).hasSize(5);
    }

    @Test
    void manyFailingNamesHoldUpNoNewOne() {
        fleet.nodes.getLast().die();
        fleet.wanted = IntStream.range(0, 40)
                .mapToObj(n -> new RequiredCertificate(CertificateNames.of("old" + n + ".example.org"), false))
                .toList();
        ca.problem = "connection";
        ca.failsValidation = names -> !names.equals(OrderingFleet.SHOP);
        fleet.run(Duration.ofMinutes(20));

        fleet.wanted = Stream.concat(
                        fleet.wanted.stream(), Stream.of(new RequiredCertificate(OrderingFleet.SHOP, false)))
                .toList();
        fleet.run(Duration.ofSeconds(10));

        assertThat(ca.issues).hasSize(1);
    }

    @Test
    void aNodeListsTheFailureOfANameThatOnlyItsPeerWants() {
        refuse("caa");
        fleet.run(Duration.ofSeconds(20));
        SimulatedOrderer other = fleet.nodes.getFirst();

        other.see(List.of(), List.of(), List.of(fleet.nodes.getLast().planner.report()), fleet.now);

        assertThat(shownBy(other).reason()).isEqualTo("the validation failed");
        assertThat(OrderStatusList.of(other.planner, fleet.now).getFirst().state())
                .startsWith("node2 will request it, but the fleet is backing off");
    }
}
