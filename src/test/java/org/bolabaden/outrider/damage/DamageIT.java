package org.bolabaden.outrider.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A few changes of {@link LongDamage} by which clients fail. They get twice the time, since other tests share the
 * machine.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class DamageIT {
    private static final Judgement.Bounds BOUNDS = new Judgement.Bounds(Duration.ofSeconds(30), Duration.ofSeconds(90));

    @ParameterizedTest
    @CsvSource({
        "SIDECAR, LINE_DROPPED .*listen redis-main.*|PROGRAM_FROZEN sidecar:cache",
        "INSTALLER, PROGRAM_STOPPED alder:haproxy|PROGRAM_FROZEN alder:(traefik|wiki)"
    })
    void aNameWhoseClientsFailIsNotWellAndThePhoneIsTold(Way way, String changes, @TempDir Path directory)
            throws IOException {
        try (Rig rig = way.start(directory)) {
            List<Damage> all = rig.damages.matching(changes);

            List<Round> rounds = all.stream()
                    .map(damage -> Round.run(way, rig, all.indexOf(damage) + 1, damage, BOUNDS))
                    .toList();

            assertThat(rounds).isNotEmpty().allSatisfy(round -> {
                assertThat(round.violations()).isEmpty();
                assertThat(round.judgement().effect()).isEqualTo(Judgement.Effect.FAILED);
            });
        }
    }
}
