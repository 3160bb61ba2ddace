package org.bolabaden.outrider.acceptance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the acknowledged writes that each fault loses, and compares them with what the settings of Redis and Sentinel
 * allow. docs/development/testing.md derives the bounds. A write counts for the fault after which it is first missed.
 */
final class LostWrites {
    // Redis counts a replica's lag in whole seconds, and looks at it once a second.
    private static final Duration LAG_IS_NOTICED = Duration.ofSeconds(2);
    private static final Duration SENTINELS_HELLO = Duration.ofSeconds(2);
    // Sentinel refuses to promote a replica only after so many times down-after-milliseconds without its primary.
    private static final int STALEST_REPLICA = 10;

    private final TestCluster stage;
    private final long began = System.currentTimeMillis();
    private final List<String> beyondBound = new ArrayList<>();
    private long lost;
    private long allowed;
    private Replication before = new Replication("", 0, false);

    /** What a fault does to replication if it causes a failover. */
    enum Harm {
        REDIS_DIES,
        /** No replica acknowledges any more, so that {@code min-replicas-to-write} stops the old primary. */
        REPLICAS_LEAVE,
        /**
         * A replica goes on acknowledging, so that the old primary takes writes until its node hears of the new one.
         */
        REPLICAS_LAG
    }

    private record Replication(String primary, long epoch, boolean inSync) {}

    LostWrites(TestCluster stage) {
        this.stage = stage;
    }

    void beforeFault() {
        before = replication();
    }

    /** Counts, and returns the result in words. */
    String afterFault(Node at, Harm harm, Duration lasted) {
        long now = stage.lostWrites(stage.traffic().since(began));
        long bound = replication().epoch() == before.epoch() ? 0 : bound(at, harm, lasted);
        String result = (now - lost) + " acknowledged writes lost of " + bound + " allowed";
        if (now - lost > bound) {
            beyondBound.add(harm + " on " + at + ": " + result);
        }
        lost = now;
        allowed += bound;
        return result;
    }

    private long bound(Node at, Harm harm, Duration lasted) {
        Duration untilRedisStops = InstallersNode.of(at).maxReplicaLag().plus(LAG_IS_NOTICED);
        Duration unreplicated = switch (harm) {
            case REDIS_DIES -> at.name().equals(before.primary()) ? Duration.ZERO : untilRedisStops;
            case REPLICAS_LEAVE -> untilRedisStops;
            case REPLICAS_LAG -> lasted.plus(SENTINELS_HELLO);
        };
        Duration stale = before.inSync()
                ? Duration.ZERO
                : InstallersNode.of(at).sentinelDownAfter().multipliedBy(STALEST_REPLICA);
        return unreplicated.plus(stale).toMillis() / LoadGenerator.WRITE_EVERY_MILLIS + 1;
    }

    private Replication replication() {
        Node primary = stage.primary();
        long online = stage.redis(primary.address(), Node.REDIS, "INFO", "replication")
                .lines()
                .filter(line -> line.contains("state=online"))
                .count();
        long epoch = stage.nodes().stream().mapToLong(this::epoch).max().orElseThrow();
        return new Replication(primary.name(), epoch, online == 2);
    }

    /** The number of the last failover that this node's Sentinel knows; 0 if it does not answer. */
    private long epoch(Node node) {
        return stage.redis(node.address(), Node.SENTINEL, "SENTINEL", "MASTER", "redis-main")
                .lines()
                .dropWhile(line -> !line.equals("config-epoch"))
                .skip(1)
                .findFirst()
                .map(Long::parseLong)
                .orElse(0L);
    }

    /** The faults that lost more than they may. */
    List<String> beyondBound() {
        return List.copyOf(beyondBound);
    }

    /** The sum of the bounds so far. */
    long allowed() {
        return allowed;
    }
}
