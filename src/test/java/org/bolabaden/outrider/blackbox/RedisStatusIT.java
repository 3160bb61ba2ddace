package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        return await().atMost(Sidecar.TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> site.sidecar.get("/api/v1/overview").body(), text -> text.contains(words));
    }

    @ParameterizedTest
    @CsvSource({"true,redis-main refuses new clients", "false,Redis has reached its maxclients"})
    void aPrimaryWithoutRoomForClientsIsDownUntilItHasRoomAgain(
            boolean sentinels, String words, @TempDir Path directory) throws IOException {
        try (RedisSite site = new RedisSite(directory, "maxclients 40")) {
            if (!sentinels) {
                site.choosePrimaryBy("primary: \"" + site.redis(1).endpoint() + "\"");
                site.awaitWriteTo(site.redis(1));
            }
            awaitStatus(site, "All is well");
            List<Socket> leaked = new ArrayList<>();
            for (int client = 0; client < 50; client++) {
                leaked.add(new Socket(
                        InetAddress.getLoopbackAddress(), site.redis(1).port()));
            }

            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(
                                    site.sidecar.get("/api/v1/overview").body())
                            .contains("1 service is down: redis-main", words));

            for (Socket client : leaked) {
                client.close();
            }
            awaitStatus(site, "All is well");
        }
    }
}
