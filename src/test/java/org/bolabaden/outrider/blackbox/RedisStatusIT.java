package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The status tells whether Redis could fail over, although the backends have only a check of their port. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class RedisStatusIT {

    @Test
    void aHangingReplicaIsNamedOnceAndSoIsTheReasonWhyNoFailoverComes(@TempDir Path directory) {
        try (RedisSite site = new RedisSite(directory)) {
            site.redis(3).kill();
            site.redis(2).freeze();

            assertThat(awaitStatus(site, "the Redis at " + site.redis(2).endpoint() + " is down"))
                    .contains("a backend of redis-main")
                    .doesNotContain("the Redis at " + site.redis(3).endpoint());

            site.redis(1).kill();

            awaitStatus(site, "no replica is eligible");
            assertThat(Artefact.runIn(directory, "status").out()).contains("the failover of redis-main is stalled");
        }
    }

    private static String awaitStatus(RedisSite site, String words) {
        return await().atMost(Sidecar.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> site.sidecar.get("/api/v1/overview").body(), text -> text.contains(words));
    }
}
