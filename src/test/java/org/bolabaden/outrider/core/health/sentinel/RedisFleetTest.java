package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The fixtures do what real fleets do, as far as Outrider leans on it. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@Tag("long")
class RedisFleetTest {
    @TempDir
    Path directory;

    @Test
    void inAFailoverByHandTheSentinelThatWasAskedVotesForItselfAndNobodyElseVotes() {
        try (RedisFleet fleet = RedisFleet.in(directory).start()) {
            RedisProcess old = fleet.primary();
            SentinelProcess asked = fleet.sentinels().get(1);
            List<Publications> events = fleet.events();

            assertThat(asked.ask("SENTINEL", "FAILOVER", "redis-main")).isEqualTo("OK");
            fleet.awaitOtherThan(old);

            events.forEach(one -> one.await("+switch-master"));
            assertThat(events.get(1).all())
                    .extracting(Publications.Published::channel)
                    .contains("+elected-leader", "+selected-slave", "+promoted-slave")
                    .doesNotContain("+sdown", "+odown");
            assertThat(events.get(1).await("+vote-for-leader").payload()).isEqualTo(asked.id() + " 1");
            for (Publications others : List.of(events.get(0), events.get(2))) {
                assertThat(others.all())
                        .extracting(Publications.Published::channel)
                        .doesNotContain("+vote-for-leader", "+sdown", "+odown");
                assertThat(others.await("+config-update-from").payload()).startsWith("sentinel " + asked.id());
            }
        }
    }

    @Test
    void aFailoverThatWasVotedForComesToNothingWhenItsLeaderDiesAndTheOldPrimaryIsBack() {
        try (RedisFleet fleet = RedisFleet.in(directory).start()) {
            RedisProcess old = fleet.primary();
            // The leader ends itself when it sees the promotion, before it tells the others. A kill from here could
            // come
            // too early for its command to reach the replica, or so late that the others have heard of the promotion.
            fleet.sentinels()
                    .forEach(sentinel -> sentinel.ask("SENTINEL", "SIMULATE-FAILURE", "crash-after-promotion"));
            RedisProcess one = fleet.redis().get(1);
            RedisProcess other = fleet.redis().get(2);

            old.kill();
            await().atMost(ServerProcess.TIMEOUT)
                    .until(() -> !fleet.sentinels().stream().allMatch(SentinelProcess::isAlive));
            List<SentinelProcess> alive =
                    fleet.sentinels().stream().filter(SentinelProcess::isAlive).toList();
            RedisProcess promoted = one.role().equals("master") ? one : other;
            assertThat(promoted.role()).isEqualTo("master");
            old.start();

            await().atMost(ServerProcess.TIMEOUT).until(() -> promoted.role().equals("slave"));
            assertThat(old.role()).isEqualTo("master");
            assertThat(alive).hasSize(2).allSatisfy(sentinel -> {
                assertThat(sentinel.primaryPort()).isEqualTo(old.port());
                assertThat(sentinel.epoch()).as("epoch 1 was voted for").isZero();
            });
        }
    }
}
