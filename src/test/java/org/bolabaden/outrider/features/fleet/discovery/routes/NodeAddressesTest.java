package org.bolabaden.outrider.features.fleet.discovery.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.node;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which addresses count as those of the other nodes. */
class NodeAddressesTest {
    private static final InetAddress OWN = InetAddress.ofLiteral("10.8.0.1");
    private static final InetAddress SECOND = InetAddress.ofLiteral("10.8.0.2");
    private static final InetAddress THIRD = InetAddress.ofLiteral("10.8.0.3");

    @Test
    void anAddressThatThisNodeHasTooIsNoPeersAddress() {
        NodeAddresses nodes =
                new NodeAddresses(Map.of(node(2), List.of(OWN, SECOND), node(3), List.of(THIRD)), List.of(OWN));

        assertThat(nodes.ofPeers()).containsExactly("10.8.0.2", "10.8.0.3");
    }

    @Test
    void aNodeWhoseNameIsNotResolvedIsInNoRange() {
        NodeAddresses nodes = new NodeAddresses(Map.of(node(2), List.of(SECOND), node(3), List.of()), List.of(OWN));

        assertThat(nodes.areAllIn(List.of("0.0.0.0/0"))).isFalse();
    }
}
