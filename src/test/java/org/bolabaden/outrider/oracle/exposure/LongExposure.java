package org.bolabaden.outrider.oracle.exposure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Draws {@code outrider.exposure.setups} sites from {@code outrider.exposure.seed}, or from a fresh seed. With
 * {@code outrider.exposure.round} it runs the rounds that failures named.
 */
@GuardsOrWrites
class LongExposure {
    @Test
    void noClientGetsMoreThanWithoutTheFleetAndNoneIsRefusedWithoutAReason(@TempDir Path directory) throws IOException {
        String named = System.getProperty("outrider.exposure.round", "");
        long seed = Long.getLong(
                "outrider.exposure.seed", ThreadLocalRandom.current().nextLong(1_000_000));
        List<ExposureRound> rounds = named.isEmpty()
                ? ExposureRound.spread(seed, Integer.getInteger("outrider.exposure.setups", 500))
                : ExposureRound.parseAll(named);

        List<String> failures = ExposureOracle.run(directory, rounds);

        assertThat(failures.size()).as("failures, which are printed above").isZero();
    }
}
