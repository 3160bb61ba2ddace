package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.IntStream;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three nodes follow a real failover, and its leading Sentinel or one of the nodes dies at a step of the handover. A
 * client writes to each server all the time, so two servers that took writes at once would show as a loss. A starved node
 * pauses the primary too late, so this needs a quiet machine.
 */
@Tag("slow")
@Tag("long")
@GuardsOrWrites
class InterruptedHandoverTest {
    // Sentinels whose primary has become a replica wait over 20 s before they replace it, and votes can split.
    private static final Duration SETTLING = Duration.ofMinutes(2);

    private enum Step {
        PAUSED,
        SELECTED,
        PROMOTED,
        DEMOTED,
        OFFERED,
        NOTICED
    }

    private record Write(String value, RedisProcess server, Instant acknowledged) {}

    @TempDir
    Path directory;

    private final List<FollowingStage> nodes = new ArrayList<>();
    private final ConcurrentLinkedDeque<Write> writes = new ConcurrentLinkedDeque<>();
    private volatile boolean writing = true;

    @ParameterizedTest
    @MethodSource("seeds")
    void noWriteIsLostAndWritesResume(int seed) throws Exception {
        Random random = new Random(seed);
        Step step = Step.values()[seed % Step.values().length];
        boolean killsLeader = seed / Step.values().length % 2 == 0;
        try (RedisFleet fleet = RedisFleet.in(directory)
                .redis("min-replicas-to-write 1", "min-replicas-max-lag 2")
                .failoverTimeout(Duration.ofSeconds(5))
                .start()) {
            RedisProcess old = fleet.primary();
            start(fleet);
            SentinelProcess leader = fleet.sentinels().get(random.nextInt(3));
            Instant began = Instant.now();

            leader.ask("SENTINEL", "FAILOVER", fleet.master());
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(2))
                    .atMost(FollowingStage.TIMEOUT)
                    .ignoreExceptions()
                    .until(reached(step, fleet, old, leader));
            Thread.sleep(random.nextInt(30));
            List<FollowingStage> all = List.copyOf(nodes);
            if (killsLeader) {
                leader.kill();
            } else {
                nodes.remove(random.nextInt(3)).close();
            }

            RedisProcess primary = awaitWritesAtTheAgreedPrimary(fleet);
            writing = false;
            // Whether the pause comes before the promotion is a matter of speed, which bench/ measures.
            Instant paused = firstPause(all).orElse(began);
            List<Write> counted = writes.stream()
                    .filter(write -> write.acknowledged().isBefore(began)
                            || write.acknowledged().isAfter(paused))
                    .toList();
            Set<Object> kept = new HashSet<>((List<?>) primary.ask("LRANGE", "values", "0", "-1"));
            assertThat(counted)
                    .filteredOn(write -> !kept.contains(write.value()))
                    .as(
                            "lost when %s dies at %s: %s%n%s",
                            killsLeader ? "the leader" : "a node",
                            step,
                            nodes.getFirst().told(),
                            Files.readString(leader.log()))
                    .isEmpty();
        } finally {
            writing = false;
            nodes.forEach(FollowingStage::close);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, 4 * Step.values().length);
    }

    private void start(RedisFleet fleet) throws IOException {
        for (int node = 0; node < 3; node++) {
            nodes.add(FollowingStage.of(Files.createTempDirectory(directory, "state"), fleet));
        }
        for (FollowingStage node : nodes) {
            node.awaitOffered(fleet.primary());
            node.awaitAllSentinels(fleet);
        }
        fleet.redis().forEach(server -> Thread.ofPlatform().start(() -> write(server)));
        await().atMost(FollowingStage.TIMEOUT).until(() -> !writes.isEmpty());
    }

    private void write(RedisProcess server) {
        while (writing) {
            try (RespClient client = server.connect()) {
                client.timeout(FollowingStage.TIMEOUT);
                while (writing) {
                    Thread.sleep(20);
                    String value = UUID.randomUUID().toString();
                    client.ask("RPUSH", "values", value);
                    writes.add(new Write(value, server, Instant.now()));
                }
            } catch (IOException | UncheckedIOException | InterruptedException refused) {
                // A replica refuses every write, and a change of role cuts the connection.
            }
        }
    }

    private Callable<Boolean> reached(Step step, RedisFleet fleet, RedisProcess old, SentinelProcess leader) {
        return () -> switch (step) {
            case PAUSED -> firstPause(nodes).isPresent();
            case SELECTED -> Files.readString(leader.log()).contains("+selected-slave");
            case PROMOTED ->
                fleet.redis().stream().anyMatch(one -> one != old && one.role().equals("master"));
            case DEMOTED -> old.role().equals("slave");
            case OFFERED ->
                nodes.stream().anyMatch(node -> node.told("primary_offered").size() > 1);
            case NOTICED -> Files.readString(leader.log()).contains("+promoted-slave");
        };
    }

    private static Optional<Instant> firstPause(List<FollowingStage> nodes) {
        return nodes.stream()
                .flatMap(node -> node.told("primary_paused").stream())
                .map(FollowingStage.Told::at)
                .min(Comparator.naturalOrder());
    }

    private RedisProcess awaitWritesAtTheAgreedPrimary(RedisFleet fleet) {
        await().atMost(SETTLING)
                .pollInterval(Duration.ofMillis(200))
                .during(Duration.ofSeconds(2))
                .ignoreExceptions()
                .until(() -> isSettled(fleet, writes.getLast()));
        return writes.getLast().server();
    }

    private boolean isSettled(RedisFleet fleet, Write last) {
        RedisProcess primary = last.server();
        return last.acknowledged().isAfter(Instant.now().minusSeconds(1))
                && fleet.redis().stream().allMatch(one -> one.role().equals("master") == (one == primary))
                && fleet.sentinels().stream()
                        .filter(ServerProcess::isAlive)
                        .allMatch(sentinel -> sentinel.primaryPort() == primary.port())
                && nodes.stream()
                        .map(FollowingStage::primary)
                        .allMatch(inForce -> inForce.hold().isEmpty()
                                && inForce.offered().equals(Optional.of(FollowingStage.id(primary))));
    }
}
