package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.core.health.sentinel.RedisSecurity;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real Redis, with no more rights than docs/reference/configuration.md#larger-fleets says. */
@Tag("slow")
class RedisPeerStoreTest {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final String USER =
            "user outrider on >s3cret ~outrider:* &outrider:changed" + " +set +mget +pexpire +publish +subscribe";

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : open.reversed()) {
            one.close();
        }
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private RedisProcess redis(RedisSecurity security) {
        RedisProcess redis = RedisProcess.start(directory, security, Optional.empty(), List.of(USER));
        open.add(redis);
        return redis;
    }

    private PeerStateStoreSettings.Redis settings(String password, Optional<Path> ca) throws IOException {
        Path file = Files.writeString(directory.resolve("password-" + password), password + "\n");
        return new PeerStateStoreSettings.Redis(
                Optional.empty(),
                Optional.empty(),
                Optional.of(new LoginCredentials(Optional.of("outrider"), file)),
                ca,
                Optional.empty(),
                ca.isPresent(),
                "outrider:");
    }

    private RedisPeerStore store(
            PeerStateStoreSettings.Redis settings, String node, Optional<Integer> port, RecordingStoreListener ears) {
        RedisPeerStore store = new RedisPeerStore(
                vertx,
                settings,
                INTERVAL,
                new NodeName(node),
                () -> port.map(number -> new Endpoint("localhost", number)),
                ears);
        open.add(store);
        store.follow(Set.of(new NodeName("node1"), new NodeName("node2")));
        return store;
    }

    @Test
    void twoHearOfEachOtherOverTlsWithTheRightsThatAreDocumented() throws Exception {
        RedisSecurity security = RedisSecurity.none().withTls(directory);
        RedisProcess redis = redis(security);
        PeerStateStoreSettings.Redis settings =
                settings("s3cret", security.tls().map(RedisSecurity.Tls::ca));
        RecordingStoreListener first = new RecordingStoreListener();
        RecordingStoreListener second = new RecordingStoreListener();
        RedisPeerStore one = store(settings, "node1", Optional.of(redis.port()), first);
        RedisPeerStore two = store(settings, "node2", Optional.of(redis.port()), second);

        // Said again and again, as a sidecar does: a word holds for three intervals, and the first handshake may take
        // longer.
        await().atMost(SOON).untilAsserted(() -> {
            one.publish(RecordingStoreListener.view("node1", "a"));
            two.publish(RecordingStoreListener.view("node2", "b"));
            assertThat(List.of(second.registry("node1"), first.registry("node2")))
                    .as("%s %s", first.faults(), second.faults())
                    .containsExactly("a", "b");
        });
        await().atMost(SOON).until(() -> {
            two.publish(RecordingStoreListener.view("node2", "c"));
            return first.registry("node2").equals("c");
        });
        assertThat(first.faults())
                .as("no command is refused")
                .allMatch(fault -> fault.matches(".*(in time|no answer within).*"));
    }

    @Test
    void whoSaysNothingMoreIsAbsent() throws IOException {
        RedisProcess redis = redis(RedisSecurity.none());
        RecordingStoreListener first = new RecordingStoreListener();
        store(settings("s3cret", Optional.empty()), "node1", Optional.of(redis.port()), first);
        RedisPeerStore two = store(
                settings("s3cret", Optional.empty()), "node2", Optional.of(redis.port()), new RecordingStoreListener());
        two.publish(RecordingStoreListener.view("node2", "b"));
        await().atMost(SOON).until(() -> first.registry("node2").equals("b") && !first.isAbsent("node2"));

        // node2 keeps polling the store but publishes nothing more, as if its checks had stalled.
        await().atMost(SOON).until(() -> first.isAbsent("node2"));

        two.publish(RecordingStoreListener.view("node2", "b"));
        await().atMost(SOON).until(() -> !first.isAbsent("node2"));
    }

    @Test
    void aStoreThatWasEmptiedIsFilledAgain() throws IOException {
        RedisProcess redis = redis(RedisSecurity.none());
        RecordingStoreListener first = new RecordingStoreListener();
        store(settings("s3cret", Optional.empty()), "node1", Optional.of(redis.port()), first);
        RedisPeerStore two = store(
                settings("s3cret", Optional.empty()), "node2", Optional.of(redis.port()), new RecordingStoreListener());
        long again = vertx.setPeriodic(200, tick -> two.publish(RecordingStoreListener.view("node2", "b")));
        await().atMost(SOON).until(() -> first.registry("node2").equals("b"));

        redis.ask("FLUSHALL");
        RecordingStoreListener late = new RecordingStoreListener();
        store(settings("s3cret", Optional.empty()), "node1", Optional.of(redis.port()), late);

        await().atMost(SOON).until(() -> late.registry("node2").equals("b"));
        vertx.cancelTimer(again);
    }

    @Test
    void anInvalidReportOrAnotherNodesIsIgnored() throws IOException {
        RedisProcess redis = redis(RedisSecurity.none());
        redis.ask("SET", "outrider:node:node2", "tag");
        redis.ask("SET", "outrider:view:node2", "{\"node\":\"node3\"}");
        RecordingStoreListener ears = new RecordingStoreListener();
        store(settings("s3cret", Optional.empty()), "node1", Optional.of(redis.port()), ears);

        await().atMost(SOON).until(ears::reaches);
        redis.ask("SET", "outrider:view:node2", "[[[[");
        redis.ask("PUBLISH", "outrider:changed", "node2");
        redis.ask("PUBLISH", "outrider:changed", "nobody known");
        await().pollDelay(INTERVAL.multipliedBy(2)).atMost(SOON).until(ears::reaches);

        assertThat(ears.registry("node2")).isEmpty();
        assertThat(ears.faults()).isEmpty();
    }

    @Test
    void aWrongPasswordIsToldWithoutIt() throws IOException {
        RedisProcess redis = redis(RedisSecurity.none());
        RecordingStoreListener ears = new RecordingStoreListener();
        store(settings("wr0ng", Optional.empty()), "node1", Optional.of(redis.port()), ears);

        await().atMost(SOON).until(() -> !ears.faults().isEmpty());

        assertThat(ears.faults().getFirst())
                .contains("Redis at localhost:" + redis.port(), "WRONGPASS")
                .doesNotContain("wr0ng");
    }

    @Test
    void withoutAPrimaryItSaysSoAndGoesOnWhenThereIsOne() throws IOException {
        RecordingStoreListener ears = new RecordingStoreListener();
        store(settings("s3cret", Optional.empty()), "node1", Optional.empty(), ears);

        await().atMost(SOON).until(() -> ears.faults().size() > 1);

        assertThat(ears.faults().getFirst()).contains("no primary is confirmed", "peers.redis");
    }

    @Test
    void aCaFileThatIsNotThereIsReportedInEachRound() throws IOException {
        RedisProcess redis = redis(RedisSecurity.none());
        RecordingStoreListener ears = new RecordingStoreListener();
        Path missing = directory.resolve("missing.pem");
        store(settings("s3cret", Optional.of(missing)), "node1", Optional.of(redis.port()), ears);

        await().atMost(SOON).until(() -> ears.faults().size() > 1);

        assertThat(ears.faults().getFirst()).contains("missing.pem");
    }

    @Test
    void whereNobodyCanSayWhoThePrimaryIsItIsAskedAgain() throws IOException {
        RecordingStoreListener ears = new RecordingStoreListener();
        RedisPeerStore store = new RedisPeerStore(
                vertx,
                settings("s3cret", Optional.empty()),
                INTERVAL,
                new NodeName("node1"),
                () -> {
                    throw new IllegalStateException("not now");
                },
                ears);
        open.add(store);

        await().atMost(SOON).until(() -> ears.faults().size() > 1);

        assertThat(ears.faults().getFirst()).contains("not now");
    }

    private PeerStateStoreSettings.Redis written(String keys) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "peers: {via: redis, redis: {" + keys + "}}\n");
        return (PeerStateStoreSettings.Redis) new ConfigurationDirectory(directory, Map.of())
                .settings()
                .peers()
                .store()
                .orElseThrow();
    }

    @Test
    void inAClusterTheKeysOfATagAreFoundFromAnyNodeAndAMissingTagIsTold() throws Exception {
        List<Integer> buses = List.of(FreePorts.next(), FreePorts.next());
        List<RedisProcess> members = buses.stream()
                .map(bus -> RedisProcess.start(
                        directory,
                        RedisSecurity.none(),
                        Optional.empty(),
                        List.of("cluster-enabled yes", "cluster-port " + bus)))
                .toList();
        open.addAll(members);
        members.get(0).ask("CLUSTER", "ADDSLOTSRANGE", "0", "8000");
        members.get(1).ask("CLUSTER", "ADDSLOTSRANGE", "8001", "16383");
        members.get(0).ask("CLUSTER", "MEET", "127.0.0.1", "" + members.get(1).port(), "" + buses.get(1));
        await().atMost(SOON)
                .until(() -> members.stream()
                        .allMatch(one -> one.ask("CLUSTER", "INFO").toString().contains("cluster_state:ok")));
        RecordingStoreListener first = new RecordingStoreListener();
        RecordingStoreListener second = new RecordingStoreListener();
        RecordingStoreListener untagged = new RecordingStoreListener();

        RedisPeerStore one = store(
                written("prefix: \"{outrider}:\""),
                "node1",
                Optional.of(members.get(0).port()),
                first);
        RedisPeerStore two = store(
                written("prefix: \"{outrider}:\""),
                "node2",
                Optional.of(members.get(1).port()),
                second);
        store(written(""), "node3", Optional.of(members.get(0).port()), untagged);

        await().atMost(SOON).until(() -> {
            one.publish(RecordingStoreListener.view("node1", "a"));
            two.publish(RecordingStoreListener.view("node2", "b"));
            return second.registry("node1").equals("a")
                    && first.registry("node2").equals("b");
        });
        assertThat(first.faults() + " " + second.faults()).doesNotContain("MOVED");
        await().atMost(SOON).until(() -> untagged.faults().toString().contains("{outrider}:"));
    }
}
