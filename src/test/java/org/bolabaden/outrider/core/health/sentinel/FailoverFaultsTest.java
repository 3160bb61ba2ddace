package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Real Sentinels that forget, die or act at the same time. {@code SentinelModelTest} judges the variants. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@GuardsOrWrites
class FailoverFaultsTest {
    private static final Duration AWHILE = Duration.ofSeconds(3);

    @TempDir
    Path directory;

    private RedisFleet.Builder fleet() {
        return RedisFleet.in(directory).downAfter(Duration.ofSeconds(1)).failoverTimeout(Duration.ofSeconds(5));
    }

    @Test
    void aMajorityWithOldFilesIsNoStepBackEvenWhenNobodyElseIsHeard() {
        try (RedisFleet fleet = fleet().start();
                WatchedStage stage = WatchedStage.of(directory, fleet)) {
            RedisProcess old = fleet.primary();
            List<String> files = files(fleet);
            SentinelProcess knowing = fleet.sentinels().getFirst();
            List<SentinelProcess> forgetful = fleet.sentinels().subList(1, 3);

            old.kill();
            RedisProcess next = stage.awaitOtherThan(old, fleet.sentinels());
            knowing.freeze();
            old.start();
            restart(forgetful, files.subList(1, 3));
            forgetful.forEach(one -> stage.awaitNamed(one, old));

            // Two of three name it, it says master, and it is listed: that it was replaced is all that is wrong with
            // it.
            assertThat(old.role()).isEqualTo("master");
            stage.assertUnchanged(AWHILE);
            assertThat(stage.offered()).contains(FollowingStage.id(next));
            knowing.thaw();
            stage.awaitOtherThan(old, fleet.sentinels());
            stage.watcher().assertNeverBack();
        }
    }

    private static List<String> files(RedisFleet fleet) {
        return fleet.sentinels().stream().map(SentinelProcess::configuration).toList();
    }

    private static void restart(List<SentinelProcess> sentinels, List<String> files) {
        sentinels.forEach(SentinelProcess::kill);
        for (int i = 0; i < sentinels.size(); i++) {
            sentinels.get(i).configuration(files.get(i));
        }
        sentinels.forEach(SentinelProcess::start);
    }

    @Test
    void withoutAMajorityNothingChangesAndTheIsolatedOneIsWithheldUntilTheSentinelsAreBack() {
        try (RedisFleet fleet = fleet().start();
                WatchedStage steady = WatchedStage.of(directory, fleet);
                WatchedStage isolating = WatchedStage.of(directory, fleet, Optional.of(Duration.ofSeconds(2)))) {
            RedisProcess old = fleet.primary();
            List<SentinelProcess> dying = fleet.sentinels().subList(1, 3);

            dying.forEach(SentinelProcess::kill);
            isolating.awaitWithheld();
            dying.forEach(SentinelProcess::start);
            assertThat(isolating.awaitAgreed(fleet.sentinels())).isEqualTo(old);
            dying.forEach(SentinelProcess::kill);
            old.kill();
            isolating.awaitWithheld();
            steady.assertUnchanged(Duration.ofSeconds(4));
            assertThat(steady.offered()).contains(FollowingStage.id(old));
            assertThat(isolating.offered()).isEmpty();
            dying.forEach(SentinelProcess::start);

            steady.awaitOtherThan(old, fleet.sentinels());
            isolating.awaitOtherThan(old, fleet.sentinels());
            steady.watcher().assertNeverBack();
            isolating.watcher().assertNeverBack();
        }
    }

    @Test
    void ofTwoFailoversAtOnceOneIsOfferedInTheEnd() throws IOException {
        try (RedisFleet fleet = fleet().start();
                WatchedStage stage = WatchedStage.of(directory, fleet)) {
            RedisProcess old = fleet.primary();

            failOver(fleet, 0, 2);

            stage.awaitOtherThan(old, fleet.sentinels());
            stage.watcher().assertNeverBack();
        }
    }

    private static void failOver(RedisFleet fleet, int one, int other) throws IOException {
        try (RespClient first = fleet.sentinels().get(one).connect();
                RespClient second = fleet.sentinels().get(other).connect()) {
            first.send("SENTINEL", "FAILOVER", fleet.master());
            second.send("SENTINEL", "FAILOVER", fleet.master());
            assertThat(first.read()).isEqualTo("OK");
            assertThat(second.read()).isEqualTo("OK");
        }
    }

    @Test
    void aFailoverWhoseLeaderDiesEndsWithTheNextOneWhenTheOldPrimaryStaysAway() {
        try (RedisFleet fleet = fleet().start();
                WatchedStage stage = WatchedStage.of(directory, fleet)) {
            RedisProcess old = fleet.primary();
            List<SentinelProcess> alive = killWithItsLeader(fleet, old);

            stage.awaitOtherThan(old, alive);
            stage.watcher().assertNothingWrong();
        }
    }

    /**
     * Kills the primary, and the sentinel that leads the failover as soon as the new one is told; returns the others.
     */
    private static List<SentinelProcess> killWithItsLeader(RedisFleet fleet, RedisProcess old) {
        List<SentinelProcess> dead = new CopyOnWriteArrayList<>();
        List<Publications> published = fleet.events();
        for (int i = 0; i < published.size(); i++) {
            SentinelProcess sentinel = fleet.sentinels().get(i);
            published.get(i).when("+failover-state-wait-promotion", () -> {
                if (dead.isEmpty()) {
                    dead.add(sentinel);
                    sentinel.kill();
                }
            });
        }
        old.kill();
        await().atMost(FollowingStage.TIMEOUT).until(() -> !dead.isEmpty());
        await().atMost(FollowingStage.TIMEOUT)
                .until(() -> fleet.redis().stream()
                        .filter(one -> one != old)
                        .anyMatch(one -> one.role().equals("master")));
        published.forEach(Publications::close);
        return fleet.sentinels().stream().filter(one -> !dead.contains(one)).toList();
    }
}
