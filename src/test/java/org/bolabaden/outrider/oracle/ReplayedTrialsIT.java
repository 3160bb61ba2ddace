package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Set-ups in which the oracle once found a fault, from {@code src/test/resources/oracle}.
 * {@code outrider.oracle.replay} names one file in their place.
 */
@GuardsOrWrites
@Tag("long")
class ReplayedTrialsIT {
    static List<Path> trials() throws IOException {
        String named = System.getProperty("outrider.oracle.replay");
        try (Stream<Path> files =
                named == null ? Files.list(Path.of("src/test/resources/oracle")) : Stream.of(Path.of(named))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("trials")
    void theFleetAnswersLikeOneTraefik(Path file, @TempDir Path directory) throws IOException {
        assertThat(Trial.read(file).run(directory)).isEmpty();
    }
}
