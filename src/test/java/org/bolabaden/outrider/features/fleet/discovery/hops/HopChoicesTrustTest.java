package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.NODES;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.believing;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.https;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a node1 without HAProxy may pass requests on to node3, so that no address is lost or forged. */
class HopChoicesTrustTest {
    private static final String CDN = "198.51.100.0/24";
    private final HopChoicesFleet fleet = new HopChoicesFleet();

    @BeforeEach
    void theOwnerBelievesTheNodesAndACdn() {
        fleet.lacksHaproxy(believing());
        fleet.has(3, believing(NODES, CDN));
        fleet.reaches(3);
    }

    private Optional<String> refusal() {
        return fleet.choices().whyNot(https(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {CDN, "198.51.100.128/25", "198.51.100.7"})
    void thisNodeMayBelieveProxiesThatTheOwnerBelievesToo(String range) {
        fleet.lacksHaproxy(believing(range));

        assertThat(refusal()).isEmpty();
    }

    @Test
    void anOwnerThatBelievesOnlyOtherNodesIsGivenTheLineWithWhatItHas() {
        fleet.has(3, believing(CDN, "10.8.0.2", "10.8.0.3"));

        assertThat(refusal().orElseThrow())
                .endsWith("--entryPoints.websecure.forwardedHeaders.trustedIPs=" + CDN + ",10.8.0.2,10.8.0.3,10.8.0.1");
    }

    @Test
    void anOwnerBehindAMasqueradeGetsNothing() {
        fleet.isMasqueradedAt(3);

        assertThat(refusal().orElseThrow()).contains("masquerades");
    }

    @Test
    void aTraefikThatHidesItsClientsPassesNothingOn() {
        fleet.lacksHaproxy(new TraefikCapabilities.OfEntryPoint(List.of(), List.of(), List.of(), List.of(), "", true));

        assertThat(refusal().orElseThrow()).contains("notAppendXForwardedFor");
    }

    @Test
    void onADetourTheOwnerMustBelieveThisNodeToo() {
        fleet.has(2, believing(NODES));
        fleet.has(3, believing("10.8.0.2"));
        fleet.reaches(2);
        fleet.reachesNode3ByWayOfNode2();

        assertThat(refusal().orElseThrow()).startsWith("node3 does not trust");
    }

    @Test
    void thisNodeMayBelieveAnyNodeOfTheFleet() {
        fleet.lacksHaproxy(believing("10.8.0.2", "10.8.0.3"));
        fleet.has(3, believing("10.8.0.1", "10.8.0.2"));

        assertThat(refusal()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"198.51.100.0/23", "203.0.113.7", "::/0", "no-range"})
    void oneRangeThatTheOwnerDoesNotBelieveRefusesTheRoute(String range) {
        fleet.lacksHaproxy(believing(CDN, range));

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

        assertThat(refusal().orElseThrow()).contains("node2 does not trust X-Forwarded-For from this node");
    }

    @Test
    void theProofOfTheDirectLinkDoesNotCountForADetour() {
        fleet.has(2, believing(NODES));
        fleet.reachesNode3ByWayOfNode2();

        assertThat(refusal().orElseThrow()).contains("node2 has not answered a probe");
    }
}
