package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.certificates.order.acme.FailedChallenge;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeCertificateOrderStatusJsonTest {
    @Test
    void aReportIsReadAsItWasWritten() {
        OrderingFleet fleet = new OrderingFleet(1, Duration.ofDays(45), 1);
        OrderPlanner planner = fleet.nodes.getFirst().planner;
        fleet.run(Duration.ofMinutes(1));
        planner.failed(
                OrderingFleet.SHOP,
                OrderException.lost("it was lost")
                        .ofChallenge(
                                new FailedChallenge(true, true, Optional.of(new Http01SelfTestResult.Digest(-7, 9))),
                                "wait"),
                fleet.now);
        planner.failed(OrderingFleet.SHOP, OrderException.local("it failed", "mend it"), fleet.now);
        planner.force(names -> true);
        planner.claim(fleet.now);
        planner.found(Map.of(OrderingFleet.SHOP, "it has no address"), true);

        assertThat(planner.report().claim()).isPresent();
        assertThat(NodeCertificateOrderStatusJson.read(NodeCertificateOrderStatusJson.write(planner.report())))
                .contains(planner.report());
    }

    /** A claim's names and thumbprint go into Traefik's file and into answers to the public. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "[1",
                "{'node': 'alder', 'thumbprint': '<script>'}",
                "{'node': 'alder', 'thumbprint': 'T', 'claim': {'sets': [{'names': 'a`) || Path(`/'}]}}",
                "{'node': '', 'thumbprint': 'T'}"
            })
    void whatIsNoReportIsIgnored(String text) {
        assertThat(NodeCertificateOrderStatusJson.read(text.replace('\'', '"').replace("T", "t".repeat(43))))
                .isEmpty();
    }
}
