package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Real Sentinels whose primary is dead, and that do not replace it. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class StalledFailoverDiagnosisTest {

    @TempDir
    Path directory;

    private RedisFleet fleet;
    private FollowingStage following;

    /** Only the first three Sentinels are listed. */
    private void start(RedisFleet.Builder wanted) {
        fleet = wanted.start();
        following = FollowingStage.of(directory, FollowingStage.watch(fleet, listed()));
        following.awaitOffered(fleet.primary());
    }

    private List<SentinelProcess> listed() {
        return fleet.sentinels().subList(0, 3);
    }

    @AfterEach
    void stop() {
        try (RedisFleet _ = fleet) {
            following.close();
        }
    }

    @Test
    void eachObstacleIsNamedInItsTurn() {
        start(RedisFleet.in(directory).downAfter(Duration.ofMinutes(5)).sentinels(3, 4));
        RedisProcess unwilling = fleet.redis().get(1);
        RedisProcess dead = fleet.redis().get(2);
        unwilling.ask("CONFIG", "SET", "replica-priority", "0");
        dead.kill();

        fleet.primary().kill();
        awaitCause("too few votes", "the quorum is 4, and 3 of the Sentinels");

        set("quorum", "2");
        awaitCause("still wait", "down-after-milliseconds is 300000");

        set("down-after-milliseconds", "2000");
        awaitCause(
                "no replica is eligible",
                unwilling.endpoint() + " has replica-priority 0",
                dead.endpoint() + " is down");

        listed().forEach(one -> one.ask("SENTINEL", "RESET", fleet.master()));
        awaitCause("no replica is known");
    }

    @Test
    @Tag("long")
    void aReplicaThatLostItsLinkLongAgoIsNotFit() {
        start(RedisFleet.in(directory).replicas(1).downAfter(Duration.ofSeconds(30)));
        RedisProcess replica = fleet.redis().get(1);
        replica.ask("CONFIG", "SET", "masterauth", "a-wrong-one");
        replica.ask("CLIENT", "KILL", "TYPE", "master");
        await().atMost(FollowingStage.TIMEOUT)
                .until(() -> Integer.parseInt(
                                replica.info("replication").getOrDefault("master_link_down_since_seconds", "0"))
                        > 12);

        fleet.primary().kill();
        set("down-after-milliseconds", "1000");

        awaitCause("no replica is eligible", replica.endpoint() + " had lost its link long before");
    }

    @Test
    void sentinelsInTiltAreNamed() throws InterruptedException {
        start(RedisFleet.in(directory));
        listed().forEach(ServerProcess::freeze);
        fleet.redis().getFirst().kill();
        // A pause of over two seconds causes TILT.
        Thread.sleep(2_500);
        listed().forEach(ServerProcess::thaw);

        awaitCause("Sentinels are in TILT mode", listed().getFirst().endpoint());
    }

    @Test
    void ghostsAreNamedAndTheRemedyBringsAPrimary() {
        start(RedisFleet.in(directory).replicas(1).sentinels(6, 2).failoverTimeout(Duration.ofSeconds(5)));
        RedisProcess replica = fleet.redis().get(1);
        fleet.sentinels().subList(3, 6).forEach(ServerProcess::kill);

        fleet.primary().kill();
        awaitCause(
                "count unreachable Sentinels",
                "needs 4 votes and can get 3",
                fleet.sentinels().getLast().endpoint());

        // A Sentinel refuses while an election of its own is under way.
        await().atMost(FollowingStage.TIMEOUT)
                .ignoreExceptions()
                .until(() -> "OK".equals(listed().getFirst().ask("SENTINEL", "FAILOVER", fleet.master())));
        await().atMost(FollowingStage.TIMEOUT)
                .until(() -> listed().stream().allMatch(one -> one.primaryPort() == replica.port()));
        listed().forEach(one -> one.ask("SENTINEL", "RESET", fleet.master()));
        following.awaitOffered(replica);
        await().atMost(FollowingStage.TIMEOUT).until(this::stalled, List::isEmpty);
    }

    private void set(String name, String value) {
        listed().forEach(one -> one.ask("SENTINEL", "SET", fleet.master(), name, value));
    }

    private List<String> stalled() {
        return following.stage().causes(Instant.now()).stream()
                .map(cause -> cause.title() + ": " + cause.why())
                .filter(text -> text.startsWith("the failover of redis-main is stalled"))
                .toList();
    }

    private void awaitCause(String... words) {
        await().untilAsserted(
                        () -> assertThat(stalled()).singleElement().asString().contains(words));
    }
}
