package org.bolabaden.outrider.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An imported haproxy.cfg is never easier than the original, and else the same, or a comment says the difference. */
@Tag("slow")
class HaproxyComparisonTest {
    static final Path KINDS = Path.of("src/test/resources/sites/haproxy");

    private static HaproxyComparison comparison;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        comparison = new HaproxyComparison(directory);
    }

    @AfterAll
    static void stop() {
        if (comparison != null) {
            comparison.close();
        }
    }

    @Test
    @Tag("long")
    void generatedFilesAnswerAsTheirOriginals() throws Exception {
        int count = Integer.getInteger(Judgements.SETUPS, 5);
        Judgements judgements = new Judgements();
        for (long seed = Judgements.SEED; seed < Judgements.SEED + count; seed++) {
            String file = HaproxySetUps.of(seed);
            comparison.compare("seed " + seed, file, HaproxyRequest.of(seed, file, 100), judgements);
        }

        System.out.println("HAProxy, " + count + " set-ups: " + judgements);
        judgements.assertNoFault();
        assertThat(judgements.servedAlike())
                .as("requests that both served alike")
                .isGreaterThanOrEqualTo(10 * (count - 1));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void aKindOfPublicFileAnswersAsItsOriginal(Path kind) throws Exception {
        String file = Files.readString(kind);
        Judgements judgements = new Judgements();
        comparison.compare(
                kind.toString(),
                file,
                HaproxyRequest.of(1, file, Integer.getInteger(Judgements.SETUPS) == null ? 40 : 400),
                judgements);

        System.out.println("HAProxy, " + kind.getFileName() + ": " + judgements);
        judgements.assertNoFault();
        assertThat(judgements.servedAlike())
                .as("requests that both served alike")
                .isPositive();
    }

    static List<Path> kinds() throws IOException {
        try (Stream<Path> files = Files.list(KINDS)) {
            return files.sorted().toList();
        }
    }
}
