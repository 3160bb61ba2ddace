package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Set-ups in their installation, as a file: what a failure shrinks to, and what {@code ReplayedTrialsIT} runs again.
 */
record Trial(Installation installation, List<SetUp> setUps) {
    static Trial read(Path file) throws IOException {
        return Yaml.MAPPER.readValue(file.toFile(), Trial.class);
    }

    /** Runs it in a new fleet, and returns what both judges find. */
    List<String> run(Path directory) throws IOException {
        try (ComparedFleet compared = new ComparedFleet(directory, installation)) {
            assertThat(compared.deploy(setUps)).isEmpty();
            Stream<String> findings =
                    new Comparison(compared).findings(setUps).stream().map(Finding::toString);
            return Stream.concat(findings, compared.harm().stream()).toList();
        }
    }
}
