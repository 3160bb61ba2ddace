package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.health.sentinel.decision.Failover;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Planned moves of a real primary, while a client that knows of no failover writes to it. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@GuardsOrWrites
class PrimarySwitchoverTest {
    private static final String UNSAFE = "primary_move_unsafe";

    @TempDir
    Path directory;

    /** Counts up at one server until it is refused or cut. */
    private static final class Writer implements AutoCloseable {
        private final AtomicLong acknowledged = new AtomicLong();
        private final RespClient client;
        private final Thread thread;

        Writer(RedisProcess server) {
            client = server.connect();
            thread = Thread.ofPlatform().start(this::write);
            await().atMost(FollowingStage.TIMEOUT).until(() -> acknowledged.get() > 0);
        }

        private void write() {
            try {
                client.timeout(FollowingStage.TIMEOUT);
                while (true) {
                    acknowledged.set((Long) client.ask("INCR", "count"));
                    Thread.sleep(1);
                }
            } catch (IOException | InterruptedException ended) {
                // The last number stands.
            }
        }

        String last() {
            await().atMost(FollowingStage.TIMEOUT).until(() -> !thread.isAlive());
            return Long.toString(acknowledged.get());
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private static Optional<String> move(FollowingStage following, RedisProcess old, boolean forced)
            throws InterruptedException {
        following.awaitOffered(old);
        return following.stage().move(FollowingStage.SERVICE, FollowingStage.id(old)::equals, forced, unsafe -> {});
    }

    private static RespClient waitingForAJob(RedisProcess server) throws IOException {
        RespClient worker = server.connect();
        worker.send("BRPOP", "jobs", "0");
        await().until(() -> server.info("clients").get("blocked_clients").equals("1"));
        return worker;
    }

    private static void assertIsCutWithoutAnError(RespClient worker) {
        assertThatThrownBy(worker::read).isInstanceOf(IOException.class).isNotInstanceOf(RespClient.Refused.class);
    }

    private static List<String> warnings(FollowingStage following) {
        return following.told(UNSAFE).stream()
                .map(told -> told.event().reason().orElseThrow())
                .toList();
    }

    /** Follows as a user who has these rights at each Redis, besides those that following needs. */
    private FollowingStage followAs(RedisFleet fleet, String... rights) throws Exception {
        for (RedisProcess server : fleet.redis()) {
            server.ask("ACL", "SETUSER", "mover", "on", ">secret", "+ping", "+role");
            for (String right : rights) {
                server.ask("ACL", "SETUSER", "mover", right);
            }
        }
        var login = Optional.of(new RedisSecurity.Login(Optional.of("mover"), "secret"));
        return FollowingStage.of(
                directory,
                FollowingStage.watch(
                        fleet,
                        fleet.redis(),
                        fleet.sentinels(),
                        FollowingStage.login(directory, "password", login),
                        Optional.empty(),
                        HealthCheckTlsSettings.OFF));
    }

    @Test
    void noAcknowledgedWriteIsLostWithTheRightsThatTheManualNamesUnderEitherName() throws Exception {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = followAs(
                        fleet, "+client|pause", "+client|unpause", "+client|kill", "+replicaof", "+config|rewrite")) {
            List<String> proofs = new ArrayList<>();
            for (int moves = 0; moves < 2; moves++) {
                RedisProcess old = fleet.primary();
                try (Writer writer = new Writer(old);
                        RespClient worker = waitingForAJob(old)) {
                    assertThat(move(following, old, false)).isEmpty();
                    assertIsCutWithoutAnError(worker);
                    RedisProcess next = fleet.awaitOtherThan(old);
                    assertThat(next.ask("GET", "count")).isEqualTo(writer.last());
                    assertThat(Files.readString(old.file())).contains("replicaof 127.0.0.1 " + next.port());
                    proofs.add(following.lastProof());
                    fleet.awaitQuiet();
                    fleet.redis()
                            .forEach(one ->
                                    one.ask("ACL", "SETUSER", "mover", "-replicaof", "+slaveof", "+client|list"));
                }
            }
            // On a busy machine the Sentinels may name the successor first.
            assertThat(proofs).anyMatch(proof -> proof.endsWith("has become its replica"));
            assertThat(warnings(following)).isEmpty();
        }
    }

    @Test
    void aFailoverThatSomebodyElseBeginsEndsWithTheOldPrimaryAsAReplica() {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(directory, fleet);
                Writer writer = new Writer(fleet.primary())) {
            RedisProcess old = fleet.primary();
            following.awaitOffered(old);
            following.awaitAllSentinels(fleet);

            fleet.sentinels().getLast().ask("SENTINEL", "FAILOVER", fleet.master());
            following.awaitEvent("primary_paused");
            String atThePause = (String) old.ask("GET", "count");

            assertThat(writer.last()).isEqualTo(atThePause);
            assertThat(old.role()).isEqualTo("slave");
        }
    }

    @Test
    void aSuccessorThatLacksWritesGetsNoEarlyHandoverAndTheLossIsTold() throws IOException {
        try (RedisFleet fleet = RedisFleet.in(directory).replicas(1).start();
                FollowingStage one = FollowingStage.of(Files.createTempDirectory(directory, "one"), fleet);
                FollowingStage two = FollowingStage.of(Files.createTempDirectory(directory, "two"), fleet)) {
            RedisProcess old = fleet.primary();
            List<FollowingStage> nodes = List.of(one, two);
            nodes.forEach(node -> node.awaitOffered(old));
            nodes.forEach(node -> node.awaitAllSentinels(fleet));
            // The replica cannot log in again, and the Sentinels still take it.
            fleet.redis().getLast().ask("CONFIG", "SET", "masterauth", "wrong", "masteruser", "nobody");
            old.ask("CLIENT", "KILL", "TYPE", "replica");
            old.ask("SET", "large", "x".repeat(50_000));

            fleet.sentinels().getLast().ask("SENTINEL", "FAILOVER", fleet.master());

            // A node that comes after the demotion has nothing to compare.
            Predicate<FollowingStage> tells =
                    node -> !node.told("primary_lost_data").isEmpty();
            await().atMost(FollowingStage.TIMEOUT).until(() -> nodes.stream().anyMatch(tells));
            for (FollowingStage node : nodes.stream().filter(tells).toList()) {
                assertThat(node.awaitEvent("primary_lost_data").event().reason().orElseThrow())
                        .containsPattern("writes are lost: .* 5\\d{4} bytes");
                assertThat(node.lastProof()).contains("sentinels name");
                assertThat(node.stage().causes(Instant.now()))
                        .filteredOn(cause -> cause.kind() == CauseKind.DATA_LOSS)
                        .hasSize(1);
                await().until(() -> node.stage()
                        .statuses()
                        .get(FollowingStage.SERVICE)
                        .failovers()
                        .getLast()
                        .at(Failover.Kind.WRITES_LOST)
                        .isPresent());
            }
        }
    }

    /** A heartbeat between the promotion and the demotion costs a full copy, so one in four moves may have one. */
    @Test
    @Tag("long")
    void thePausedPrimarysHeartbeatSeldomCostsAFullCopyAndIsNoLostWrite() throws Exception {
        try (RedisFleet fleet = RedisFleet.in(directory)
                        .redis("repl-ping-replica-period 1")
                        .start();
                FollowingStage following = FollowingStage.of(directory, fleet)) {
            int withCopies = 0;
            for (int moves = 0; moves < 4; moves++) {
                fleet.redis().forEach(one -> one.ask("CONFIG", "RESETSTAT"));
                assertThat(move(following, fleet.primary(), false)).isEmpty();
                fleet.awaitQuiet();
                withCopies += fleet.primary().info("stats").get("sync_full").equals("0") ? 0 : 1;
            }

            assertThat(withCopies).isLessThanOrEqualTo(1);
            assertThat(following.told("primary_lost_data")).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void valkeysCoordinatedFailoverIsLeftAlone() {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(directory, fleet);
                Writer writer = new Writer(fleet.primary())) {
            RedisProcess old = fleet.primary();
            assumeTrue(old.info("server").containsKey("valkey_version"), "it needs Valkey: run .ci/versions");
            following.awaitOffered(old);
            following.awaitAllSentinels(fleet);

            fleet.sentinels().getLast().ask("SENTINEL", "FAILOVER", fleet.master(), "COORDINATED");
            RedisProcess next = fleet.awaitOtherThan(old);
            following.awaitOffered(next);

            assertThat(next.ask("GET", "count")).isEqualTo(writer.last());
            assertThat(following.told("primary_paused")).isEmpty();
        }
    }

    @Test
    void aUserWhoMayNotPauseMovesItWithAWarning() throws Exception {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = followAs(fleet)) {
            RedisProcess old = fleet.primary();

            assertThat(move(following, old, false)).isEmpty();

            following.awaitOffered(fleet.awaitOtherThan(old));
            assertThat(warnings(following)).singleElement().asString().contains("may be lost", "+client|pause");
        }
    }

    @Test
    void whatIsHeldBackIsNotReleasedByAUserWhoMayNotDemote() throws Exception {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = followAs(fleet, "+client|pause", "+client|unpause");
                Writer writer = new Writer(fleet.primary())) {
            RedisProcess old = fleet.primary();

            assertThat(move(following, old, false)).isEmpty();

            assertThat(old.info("clients")).doesNotContainEntry("blocked_clients", "0");
            assertThat(fleet.awaitOtherThan(old).ask("GET", "count")).isEqualTo("" + writer.acknowledged);
            following.awaitEvent(UNSAFE);
            assertThat(warnings(following)).singleElement().asString().contains("+replicaof");
        }
    }

    @Test
    void aReplicaThatLacksWritesIsInTheWayUnlessTheMoveIsForced() throws Exception {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(directory, fleet)) {
            RedisProcess old = fleet.primary();
            RedisProcess slow = fleet.redis().getLast();
            // It stays connected and answers, and applies nothing.
            slow.ask("CLIENT", "PAUSE", "60000", "WRITE");
            old.ask("SET", "count", "1");

            assertThat(move(following, old, false).orElseThrow())
                    .startsWith(slow.endpoint() + " does not have all writes");
            assertThat(old.info("clients")).containsEntry("blocked_clients", "0");
            assertThat(old.ask("INCR", "count")).isEqualTo(2L);
            assertThat(fleet.primary()).isSameAs(old);

            assertThat(move(following, old, true)).isEmpty();
            assertThat(warnings(following)).singleElement().asString().contains(slow.endpoint(), "forced");
        }
    }

    @Test
    void aReplicaThatIsDeadIsNotInTheWay() throws Exception {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(directory, fleet);
                Writer writer = new Writer(fleet.primary())) {
            RedisProcess old = fleet.primary();
            fleet.redis().getLast().kill();

            assertThat(move(following, old, false)).isEmpty();

            assertThat(fleet.redis().get(1).ask("GET", "count")).isEqualTo(writer.last());
        }
    }

    @Test
    void writesGoOnWhenTheSentinelsRefuse() throws Exception {
        try (RedisFleet fleet =
                        RedisFleet.in(directory).redis("replica-priority 0").start();
                FollowingStage following = FollowingStage.of(directory, fleet);
                Writer writer = new Writer(fleet.primary())) {
            RedisProcess old = fleet.primary();

            assertThat(move(following, old, false).orElseThrow()).contains("SENTINEL FAILOVER", "NOGOODSLAVE");

            assertThat(old.info("clients")).containsEntry("blocked_clients", "0");
            long before = writer.acknowledged.get();
            await().atMost(FollowingStage.TIMEOUT).until(() -> writer.acknowledged.get() > before);
        }
    }
}
