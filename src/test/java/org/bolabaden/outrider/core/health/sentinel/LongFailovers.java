package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Real failovers under writes, after which the new primary must never be withheld. */
@Execution(ExecutionMode.CONCURRENT)
class LongFailovers {

    /** The last replica pauses just after it has reached the new primary, as one does that writes to a slow disk. */
    @RepeatedTest(16)
    void aNewPrimaryDoesNotSeemCutOff(@TempDir Path directory) throws Exception {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(directory, fleet)) {
            following.awaitOffered(fleet.primary());
            fleet.primary().kill();
            List<RedisProcess> left = fleet.redis().subList(1, 3);
            RedisProcess next = await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(20))
                    .ignoreExceptions()
                    .until(
                            () -> left.stream()
                                    .filter(one -> one.info("replication").containsKey("slave0"))
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
            left.stream().filter(one -> one != next).forEach(ServerProcess::freeze);

            try (RespClient client = next.connect()) {
                for (int write = 0; write < 150; write++) {
                    client.ask("INCR", "written");
                    Thread.sleep(20);
                }
            }

            following.awaitOffered(next);
            assertThat(following.told("primary_withheld")).isEmpty();
        }
    }
}
