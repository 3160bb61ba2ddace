package org.bolabaden.outrider.core.health.sentinel.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservation;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates every placement of up to five Sentinels on four hosts, seen from each host, under every cut. The primary is
 * on host 1.
 */
class CutOffPaceTest {
    private static final List<Integer> HOSTS = List.of(1, 2, 3, 4);
    private static final List<Set<Integer>> SIDES_OF_THE_PRIMARY = List.of(
            Set.of(1), Set.of(1, 2), Set.of(1, 3), Set.of(1, 4), Set.of(1, 2, 3), Set.of(1, 2, 4), Set.of(1, 3, 4));

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void whereverTheOtherSideCanElectThePrimaryIsWithheldInTime(int count) {
        int cuts = 0;
        for (List<Integer> sentinels : placements(count, 1).toList()) {
            for (Set<Integer> side : SIDES_OF_THE_PRIMARY) {
                if (sentinels.stream().filter(host -> !side.contains(host)).count() > count / 2) {
                    for (int own : side) {
                        Node node = new Node(own, sentinels);
                        assertThat(node.scene.offered()).contains(OLD);
                        node.run(1_400, side, false);
                        assertThat(node.scene.offered())
                                .as("host %d among %s, Sentinels on %s", own, side, sentinels)
                                .isEmpty();
                        cuts++;
                    }
                }
            }
        }
        assertThat(cuts).isPositive();
    }

    @Test
    void ofThreeNodesWithASentinelEachOnlyThatOfThePrimaryAsksOften() {
        assertThat(Stream.of(1, 2, 3)
                        .filter(own ->
                                new Node(own, List.of(1, 2, 3)).scene.follower().needsCloseWatch()))
                .containsExactly(1);
    }

    @Test
    void aNodeThatLosesASentinelAsksOftenAndNoticesALaterCut() {
        Node node = new Node(2, List.of(1, 2, 3));
        node.scene.then(
                new SentinelObservation.Lost(node.scene.now(), FailoverFixture.sentinel(2), node.places.get(1)));
        node.run(2_000, Set.of(1, 3), true);
        assertThat(node.scene.offered()).contains(OLD);

        node.run(1_400, Set.of(1), false);

        assertThat(node.scene.offered()).isEmpty();
    }

    @Test
    void aNodeThatAsksSeldomTakesNoAcknowledgementForOverdue() {
        Node node = new Node(2, List.of(1, 2, 3));

        node.run(1_200, HOSTS, false);

        assertThat(node.scene.follower().urgent()).isFalse();
    }

    private static Stream<List<Integer>> placements(int count, int lowest) {
        return count == 0
                ? Stream.of(List.of())
                : HOSTS.stream()
                        .filter(host -> host >= lowest)
                        .flatMap(host -> placements(count - 1, host)
                                .map(rest -> Stream.concat(Stream.of(host), rest.stream())
                                        .toList()));
    }

    /**
     * A node that asks as often as its tracker wants. It begins just after an acknowledgement, when a cut stays hidden
     * longest.
     */
    private static final class Node {
        private final List<Integer> sentinels;
        private final List<Endpoint> places;
        private final FailoverFixture scene;
        private int now;
        private long acknowledged;

        Node(int own, List<Integer> sentinels) {
            this.sentinels = sentinels;
            places = IntStream.range(0, sentinels.size())
                    .mapToObj(at -> new Endpoint("node" + sentinels.get(at), 26379 + at))
                    .toList();
            scene = FailoverFixture.on("node" + own, places).master(OLD);
            run(1_000, HOSTS, true);
        }

        void run(int millis, Collection<Integer> heard, boolean replicasAcknowledge) {
            for (int end = now + millis; now < end; ) {
                boolean urgent = scene.follower().urgent();
                int step = urgent ? 25 : 200 - now % 200;
                now += step;
                scene.after(step / 1e3);
                acknowledged = replicasAcknowledge && now % 1_000 == 0 ? now - 1 : acknowledged;
                if (urgent || now % 1_000 == 400) {
                    IntStream.range(0, places.size())
                            .filter(at -> heard.contains(sentinels.get(at)))
                            .forEach(at -> scene.says(at + 1, places.get(at), OLD, 1, Map.of()));
                }
                if (urgent || scene.follower().needsCloseWatch() || now % 1_000 == 0) {
                    scene.answers(
                            OLD,
                            new RedisRole.Master(Optional.of(new RedisRole.Offsets(now, List.of(acknowledged)))),
                            scene.now());
                }
            }
        }
    }

    @Test
    void questionsToThePrimaryFallIntoStepWithoutALongerPause() {
        long asked = 70;
        for (int request = 0; request < 100; request++) {
            long answered = asked + 2;
            Duration untilShared = Duration.ofMillis(200 - answered % 200);
            long pause = RolePollingSession.closePause(2, untilShared).toMillis();
            assertThat(pause).isBetween(180L, 200L);
            assertThat(RolePollingSession.closePause(1, untilShared))
                    .as("with one replica")
                    .hasMillis(200);
            asked = answered + pause;
        }

        assertThat(asked % 200).isZero();
    }
}
