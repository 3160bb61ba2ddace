package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A redeploy's lock reaches the other node by the reports. */
class HoldsAmongPeersTest {
    private static final List<ServiceName> SHOP = List.of(new ServiceName("shop"));

    @TempDir
    Path directory;

    private Instant now = Instant.parse("2026-11-28T10:00:00Z");
    private Node one;
    private Node two;

    private final class Node {
        final NodeName name;
        final DrainManager drains;
        Peers peers;

        Node(String own, String other) {
            name = new NodeName(own);
            peers = Peers.NONE.following(
                    Map.of(new NodeName(other), URI.create("http://" + other)), Map.of(), false, now);
            drains = new DrainManager(
                    directory.resolve(own), name, () -> peers, _ -> {}, () -> now, () -> Duration.ZERO);
        }

        SiteHold hold(String id, List<ServiceName> services) {
            return SiteHold.locking(id, name, services, services).endingAt(now.plusSeconds(15));
        }

        byte[] report(LocalDrains reported) {
            return NodeReportJson.write(
                    new NodeReport(name, "1", "abc", now, Optional.empty(), 0, Map.of(), reported, Map.of(), Map.of()));
        }

        void hear(Node other) {
            hear(other, other.drains.shared());
        }

        void hear(Node other, LocalDrains reported) {
            peers = peers.answered(other.name, Optional.of(NodeReportJson.read(other.report(reported))), now);
        }
    }

    @BeforeEach
    void twoNodes() {
        one = new Node("node1", "node2");
        two = new Node("node2", "node1");
        one.hear(two);
    }

    @Test
    void aPeerConfirmsAHoldAndRefusesASecondOneForThatServiceAlone() {
        SiteHold hold = one.hold("a", SHOP);
        assertThat(one.drains.holds().add(hold)).isEmpty();
        assertThat(one.peers.unawareOf(hold)).containsExactly(two.name);

        two.hear(one);
        one.hear(two);

        assertThat(one.peers.unawareOf(hold)).isEmpty();
        assertThat(one.drains.holds().add(one.hold("b", SHOP))).contains(hold);
        assertThat(two.drains.holds().add(two.hold("c", SHOP)).map(SiteHold::by))
                .contains(one.name);
        assertThat(two.drains.holds().add(two.hold("d", List.of(new ServiceName("blog")))))
                .isEmpty();
    }

    @Test
    void theConfirmationOfAPeerThatBeganAtOnceBringsItsRivalHold() {
        SiteHold hold = one.hold("a", SHOP);
        one.drains.holds().add(hold);
        two.drains.holds().add(two.hold("b", SHOP));

        two.hear(one);
        one.hear(two);

        assertThat(one.peers.unawareOf(hold)).isEmpty();
        assertThat(one.drains.holds().rivalOf(hold).map(SiteHold::id)).contains("b");
    }

    @Test
    void aPeerIsLockedUntilItHasHeardThatTheRedeployHasFinished() {
        one.drains.holds().add(one.hold("a", SHOP));
        two.hear(one);
        one.drains.holds().change("a", SiteHold::finished);
        one.hear(two);
        assertThat(one.peers.lockedBy("a")).containsExactly(two.name);

        two.hear(one);
        one.hear(two);

        assertThat(one.peers.lockedBy("a")).isEmpty();
        assertThat(two.drains.holds().add(two.hold("b", SHOP))).isEmpty();
    }

    @Test
    void aHoldEndsWithItsLeaseOrItsOutrider() {
        one.drains.holds().add(one.hold("a", SHOP));
        two.hear(one);
        assertThat(two.drains.inForce().holds()).hasSize(1);
        assertThat(one.drains.inForce().nextEnd(now)).contains(now.plusSeconds(15));

        for (int miss = 0; miss < Peer.FALL; miss++) {
            two.peers = two.peers.failed(one.name, "refused", now);
        }
        now = now.plusSeconds(15);

        assertThat(two.drains.inForce().holds()).isEmpty();
        assertThat(one.drains.inForce().holds()).isEmpty();
    }

    @Test
    void anEarlierReleaseIsToldOfNoDrainAndIsNotWaitedFor() {
        SiteHold hold = one.hold("a", SHOP);
        one.drains.holds().add(hold);

        one.hear(two, LocalDrains.NONE);

        assertThat(one.peers.unawareOf(hold)).isEmpty();
        assertThat(new String(one.report(one.drains.shared()), StandardCharsets.UTF_8))
                .contains("\"drains\":[]");
    }
}
