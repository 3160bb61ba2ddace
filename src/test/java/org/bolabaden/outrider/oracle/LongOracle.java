package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The long run of {@code ./verify --oracle}: {@code outrider.oracle.setups} says how many set-ups, and
 * {@code outrider.oracle.seed} which. {@code outrider.oracle.line} keeps it to one line of Traefik. With
 * {@code outrider.oracle.round} it runs the rounds that failures named.
 */
class LongOracle {
    @Test
    @EnabledIfSystemProperty(named = "outrider.oracle.setups", matches = "\\d+")
    void manyFleetsAnswerLikeOneTraefik(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        Oracle oracle = new Oracle(directory);
        String line = System.getProperty("outrider.oracle.line", "");
        List<String> lines = line.isEmpty() ? Round.LINES : List.of(line);

        List<String> failures = oracle.run(Round.spread(
                Long.getLong("outrider.oracle.seed", 1), Integer.getInteger("outrider.oracle.setups"), lines));

        System.out.print(oracle.tally());
        assertThat(failures.size()).as("failures, which are printed above").isZero();
    }

    @Test
    @EnabledIfSystemProperty(named = "outrider.oracle.round", matches = ".+")
    void theNamedRoundsAnswerLikeOneTraefik(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        Oracle oracle = new Oracle(directory);

        List<String> failures = oracle.run(Round.parseAll(System.getProperty("outrider.oracle.round")));

        System.out.print(oracle.tally());
        assertThat(failures.size()).as("failures, which are printed above").isZero();
    }
}
