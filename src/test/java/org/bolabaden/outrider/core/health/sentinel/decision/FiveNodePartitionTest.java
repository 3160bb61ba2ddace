package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Five Sentinels. The primary's own and its neighbour's stay, and its replicas each acknowledge once a second. */
class FiveNodePartitionTest {

    private final FailoverFixture scene = FailoverFixture.with(5).master(OLD).all(OLD, 1);
    private final Long[] acknowledged = {0L, 0L, 0L, 0L};
    private int now;

    /** Returns after how many milliseconds the primary was withheld. The first replicas are those that it reaches. */
    private Optional<Integer> run(int millis, int sentinels, int replicas) {
        for (int passed = 25; passed <= millis; passed += 25) {
            scene.after(0.025);
            now += 25;
            for (int replica = 0; replica < replicas; replica++) {
                if (now % 1_000 == 250 * replica) {
                    acknowledged[replica] = now - 1L;
                }
            }
            boolean urgent = scene.follower().urgent();
            if (now % 1_000 == 400 || urgent) {
                IntStream.rangeClosed(1, sentinels)
                        .forEach(one -> scene.after(0.000_001).names(one, OLD, 1));
            }
            if (now % 200 == 0 || urgent) {
                RedisRole.Offsets offsets = new RedisRole.Offsets(now, List.of(acknowledged));
                scene.answers(OLD, new RedisRole.Master(Optional.of(offsets)), scene.now());
            }
            if (scene.offered().isEmpty()) {
                return Optional.of(passed);
            }
        }
        return Optional.empty();
    }

    @ParameterizedTest
    @ValueSource(ints = {3_000, 3_200, 3_400, 3_600, 3_800})
    void aPrimaryWithOneNeighbourIsWithheldBeforeTheOthersCanElect(int cutAt) {
        assertThat(run(cutAt, 5, 4)).isEmpty();

        assertThat(run(10_000, 2, 1).orElseThrow()).isLessThanOrEqualTo(2_000);
    }

    @Test
    void silentSentinelsStopNothingWhileMostServersAcknowledge() {
        run(3_000, 5, 4);

        assertThat(run(30_000, 0, 4)).isEmpty();
        assertThat(run(30_000, 2, 2)).isEmpty();
    }

    @Test
    void silentReplicasStopNothingWhileMostSentinelsAnswer() {
        run(3_000, 5, 4);

        assertThat(run(30_000, 3, 1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2,3,1", "3,3,1", "4,3,2", "3,5,2", "5,5,2", "7,7,3"})
    void thePrimaryNeedsTheReplicasOfAMajority(int servers, int sentinels, int needed) {
        assertThat(PartitionState.neededReplicas(servers, sentinels)).isEqualTo(needed);
    }
}
