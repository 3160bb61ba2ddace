package org.bolabaden.outrider.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.hops.HopChoicesFleet.NODES;
import static org.bolabaden.outrider.fleet.discovery.hops.HopChoicesFleet.believing;
import static org.bolabaden.outrider.fleet.discovery.hops.HopChoicesFleet.https;

import java.util.Optional;
import org.bolabaden.outrider.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.fleet.discovery.routes.HeaderHopRequirements.Level;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When node1 may pass an auth middleware that reads X-Forwarded-For on to node3 by headers, so that no client can forge
 * an address.
 */
class HopChoicesTrustTest {
    private static final String CDN = "198.51.100.0/24";
    private static final HeaderHopRequirements LOGIN =
            HeaderHopRequirements.of(Level.FORWARDED, "sso@file reads the header", false);

    private final HopChoicesFleet fleet = new HopChoicesFleet();

    @BeforeEach
    void theOwnerBelievesTheNodesAndACdn() {
        fleet.has(3, believing(NODES, CDN));
        fleet.reaches(3);
    }

    private Optional<String> refusal() {
        return new HopUnavailableReasons(fleet.choices()).whyNotByHeaders(https(3), LOGIN);
    }

    @ParameterizedTest
    @ValueSource(strings = {CDN, "198.51.100.128/25", "198.51.100.7"})
    void thisNodeMayBelieveProxiesThatTheOwnerBelievesToo(String range) {
        fleet.has(1, believing(range));

        assertThat(refusal()).isEmpty();
    }

    @Test
    void thisNodeMayBelieveAnyNodeOfTheFleet() {
        fleet.has(1, believing("10.8.0.2", "10.8.0.3"));
        fleet.has(3, believing("10.8.0.1", "10.8.0.2"));

        assertThat(refusal()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"198.51.100.0/23", "203.0.113.7", "::/0", "no-range"})
    void oneRangeThatTheOwnerDoesNotBelieveRefusesTheRoute(String range) {
        fleet.has(1, believing(CDN, range));

        assertThat(refusal().orElseThrow()).contains("trusts X-Forwarded-For from " + range + ", and node3 does not");
    }

    @Test
    void aNodeOnTheWayThatBelievesAllNodesKeepsTheClientsAddress() {
        fleet.has(2, believing(NODES));
        fleet.reaches(2);
        fleet.reachesNode3ByWayOfNode2();

        assertThat(refusal()).isEmpty();
    }

    @Test
    void aNodeOnTheWayThatDoesNotBelieveTheNodesRefusesTheRoute() {
        fleet.has(2, believing(CDN));
        fleet.reaches(2);
        fleet.reachesNode3ByWayOfNode2();

        assertThat(refusal().orElseThrow()).contains("relayed through node2, which does not trust X-Forwarded-For");
    }

    @Test
    void theProofOfTheDirectLinkDoesNotCountForADetour() {
        fleet.has(2, believing(NODES));
        fleet.reachesNode3ByWayOfNode2();

        assertThat(refusal().orElseThrow()).contains("no probe has confirmed");
    }
}
