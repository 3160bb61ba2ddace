package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.health.sentinel.RedisProcess;
import org.bolabaden.outrider.health.sentinel.RedisSecurity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Redis keeps its own file after its first start, so bootstrap.sh tells a changed setting to the running server. */
@Tag("slow")
class RedisUpgradeTest {
    @ParameterizedTest
    @CsvSource({"10, 2", "5, 5"})
    void theOldReplicaLagIsShortenedForGoodAndAnOperatorsIsKept(String before, String after, @TempDir Path directory) {
        try (RedisProcess redis = RedisProcess.start(
                directory, RedisSecurity.none(), Optional.empty(), List.of("min-replicas-max-lag " + before))) {
            String script = """
                    set -euo pipefail
                    . helm-free-deploy/lib/redis.sh
                    say() { echo "$*"; }
                    redis_cli() { redis-cli -p %d "${@:3}"; }
                    shorten_replica_lag
                    """.formatted(redis.port());

            Bootstrapped.Ended ended = Bootstrapped.script(List.of("bash", "-c", script), Map.of());
            redis.kill();
            redis.start();

            assertThat(ended.exit()).as(ended.said()).isZero();
            assertThat(redis.ask("CONFIG", "GET", "min-replicas-max-lag"))
                    .isEqualTo(List.of("min-replicas-max-lag", after));
        }
    }
}
