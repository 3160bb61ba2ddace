package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.health.sentinel.RedisProcess;
import org.bolabaden.outrider.health.sentinel.RespClient;
import org.bolabaden.outrider.health.sentinel.ServerProcess;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The two ways in which a primary that looks healthy loses writes. */
@Execution(ExecutionMode.CONCURRENT)
@GuardsOrWrites
class RedisDataLossIT {
    @TempDir
    Path directory;

    @Test
    void aPrimaryThatIsCutOffWithThisNodeLosesItsSessionsUntilTheOthersAreBack() throws IOException {
        try (RedisSite site = new RedisSite(directory, "min-replicas-to-write 0");
                RespClient session = site.connect()) {
            // To the first node, stopped processes look like a cut: their connections stay open and silent.
            List<ServerProcess> others = List.of(site.redis(2), site.redis(3), site.sentinel(2), site.sentinel(3));
            others.forEach(ServerProcess::freeze);

            site.awaitWrite("cut");
            site.sidecar.awaitEvent("sessions_cut", event -> true);

            assertThatIOException().isThrownBy(() -> session.ask("INCR", "written"));
            assertThat(Artefact.runIn(directory, "explain", "redis-main").out()).contains("seems isolated");
            others.forEach(ServerProcess::thaw);
            site.awaitWriteTo(site.redis(1));
        }
    }

    @Test
    void aPrimaryWithoutPersistenceIsWarnedOfAndItsEmptyRestartIsShown() {
        try (RedisSite site = new RedisSite(directory)) {
            RedisProcess primary = site.redis(1);
            // A new process counts the key that exists by now, and warns only after it has counted.
            site.sidecar.stop();
            long warnings = warnings(site);
            site.sidecar.start();
            await().atMost(Sidecar.TIMEOUT).until(() -> warnings(site) > warnings);
            // The restart has to be quicker than the Sentinels, on a slow machine too.
            site.fleet
                    .sentinels()
                    .forEach(one -> one.ask("SENTINEL", "SET", "redis-main", "down-after-milliseconds", "60000"));

            primary.kill();
            primary.start();

            assertThat(site.sidecar
                            .awaitEvent("primary_lost_data", event -> true)
                            .path("reason")
                            .asText())
                    .contains("it had 1 keys and has 0");
            assertThat(Artefact.runIn(directory, "status").out()).contains("redis-main lost data in a restart");
        }
    }

    private static long warnings(RedisSite site) {
        return site.sidecar.events().stream()
                .filter(event -> event.path("event").asText().equals("primary_not_persistent"))
                .count();
    }
}
