package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Set-ups in their installation, as a file: what a failure shrinks to, and what {@code ReplayedTrialsIT} runs again. */
record Trial(Installation installation, List<SetUp> setUps) {
    static Trial read(Path file) throws IOException {
        return Yaml.MAPPER.readValue(file.toFile(), Trial.class);
    }

    /** Runs it in a new fleet. */
    List<Finding> run(Path directory) throws IOException {
        try (ComparedFleet compared = new ComparedFleet(directory, installation)) {
            assertThat(compared.deploy(setUps)).isEmpty();
            return new Comparison(compared).findings(setUps);
        }
    }
}
