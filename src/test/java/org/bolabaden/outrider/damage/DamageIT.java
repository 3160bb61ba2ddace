package org.bolabaden.outrider.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A few rounds of {@link LongDamage} in which clients fail. They get twice the time, since other tests share the machine. */
@Execution(ExecutionMode.CONCURRENT)
class DamageIT {
    private static final Judgement.Bounds BOUNDS = new Judgement.Bounds(Duration.ofSeconds(30), Duration.ofSeconds(90));

    @ParameterizedTest
    @CsvSource({"SIDECAR, 3", "INSTALLER, 2"})
    void aNameWhoseClientsFailIsNotWellAndThePhoneIsTold(Way way, int number, @TempDir Path directory)
            throws IOException {
        List<Round> rounds = new ArrayList<>();

        new Shard(way, 1, BOUNDS, directory).run(new ArrayDeque<>(List.of(number)), rounds::add);

        assertThat(rounds.getFirst().violations()).isEmpty();
        assertThat(rounds.getFirst().judgement().effect())
                .as("%s; if the set-up has got other parts, choose another round", rounds)
                .isEqualTo(Judgement.Effect.FAILED);
    }
}
