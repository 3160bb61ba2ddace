package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Five nodes order for two years, while nodes die, the fleet is cut in two, clocks go wrong, and the CA is down or
 * refuses. {@code -Doutrider.order-seeds=200} runs more histories.
 */
@Tag("untimed")
class TwoYearsOfOrdersTest {
    private static final Duration TWO_YEARS = Duration.ofDays(730);
    // A node that comes back alone with an expired certificate needs a moment to order.
    private static final Duration AFTER_A_START = Duration.ofMinutes(15);

    @ParameterizedTest(name = "certificates of {0} hours")
    @ValueSource(ints = {45 * 24, 160})
    void noExpiredCertificateIsServedAndNoLimitIsMet(int hours) {
        for (int seed = 1; seed <= Integer.getInteger("outrider.order-seeds", 1); seed++) {
            OrderingFleet fleet = new OrderingFleet(5, Duration.ofHours(hours), seed);
            fleet.wanted = List.of(
                    new RequiredCertificate(OrderingFleet.SHOP, false),
                    new RequiredCertificate(CertificateNames.of("example.net", "*.example.net"), true));
            List<String> expired = new ArrayList<>();
            fleet.run(Duration.ofHours(1));
            fleet.watcher = () -> expired.addAll(expired(fleet));
            Random random = new Random(seed);

            while (fleet.now.isBefore(OrderingFleet.BEGIN.plus(TWO_YEARS))) {
                disturb(fleet, random);
                fleet.run(Duration.ofMinutes(1 + random.nextInt(3 * 24 * 60)));
            }

            assertThat(expired.stream().limit(5))
                    .as("expired, with seed " + seed)
                    .isEmpty();
            assertThat(fleet.ca.limitsMet).as("limits, with seed " + seed).isEmpty();
            long needed = 2 * TWO_YEARS.toHours() / (hours < 240 ? hours / 2 : hours * 2 / 3);
            assertThat(fleet.ca.issues)
                    .as("orders, with seed " + seed)
                    .hasSizeBetween((int) needed * 3 / 4, (int) needed * 2);
        }
    }

    private static List<String> expired(OrderingFleet fleet) {
        return fleet.up().stream()
                .filter(node -> node.upSince.orElseThrow().plus(AFTER_A_START).isBefore(fleet.now))
                .flatMap(node -> node.held.values().stream()
                        .filter(held -> held.isExpired(fleet.now))
                        .map(held -> fleet.now + ": " + node.name + " serves " + held + ", and waits for "
                                + node.planner.turns(node.time(fleet.now))))
                .toList();
    }

    private static void disturb(OrderingFleet fleet, Random random) {
        SimulatedOrderer node = fleet.nodes.get(random.nextInt(fleet.nodes.size()));
        switch (random.nextInt(14)) {
            case 0, 1 -> {
                if (fleet.up().size() > 1) {
                    node.die();
                }
            }
            case 2 -> fleet.nodes.forEach(each -> each.side = random.nextInt(2));
            case 3, 4 -> fleet.nodes.forEach(each -> each.side = 0);
            case 5 -> node.clockIsOffBy(Duration.ofHours(random.nextInt(-100 * 24, 100 * 24)));
            case 6 -> node.clockIsOffBy(Duration.ZERO);
            case 7 -> node.diesAfterIssue = true;
            case 8 -> outage(fleet, random, down -> fleet.ca.down = down);
            case 9 -> {
                fleet.ca.problem = fleet.ca.issues.size() % 2 == 0 ? "connection" : "caa";
                outage(fleet, random, failing -> fleet.ca.failsValidation = names -> failing);
            }
            case 10 -> outage(fleet, random, broken -> node.cannotProve = broken);
            default -> fleet.nodes.stream().filter(each -> !each.isUp()).forEach(each -> each.start(fleet.now));
        }
    }

    /** Up to a day and a half, and then half a day of peace: in a longer outage no node can order in time. */
    private static void outage(OrderingFleet fleet, Random random, Consumer<Boolean> failing) {
        failing.accept(true);
        fleet.run(Duration.ofMinutes(1 + random.nextInt(36 * 60)));
        failing.accept(false);
        fleet.run(Duration.ofHours(12));
    }
}
