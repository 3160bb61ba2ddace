package org.bolabaden.outrider.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What is imported from labels and Traefik's files is never easier than the original on a real Traefik; else the same,
 * or said.
 */
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class TraefikComparisonTest {
    private static final Path KINDS = Path.of("src/test/resources/sites/traefik-kinds.txt");
    private static final int FEW = 4;

    @TempDir
    Path directory;

    @Test
    @Tag("long")
    void generatedSetUps() throws Exception {
        int count = Integer.getInteger(Judgements.SETUPS, FEW);
        Judgements judgements = new Judgements();
        StringBuilder imported = new StringBuilder();
        try (TraefikComparison comparison = new TraefikComparison(directory)) {
            for (long seed = Judgements.SEED; seed < Judgements.SEED + count; seed++) {
                imported.append(comparison.compare(TraefikOriginals.of(seed), judgements));
            }
        }
        System.out.println("Traefik, " + count + " generated set-ups: " + judgements + "; services "
                + services(imported.toString()));

        judgements.assertNoFault();
        assertThat(count < FEW || judgements.servedAlike() > 0)
                .as("some requests are served")
                .isTrue();
    }

    /** Each kind says how many of its services are closed, so that an import that closes everything does not pass. */
    @Test
    void kindsOfPublicFiles() throws Exception {
        List<String> kinds = List.of(Files.readString(KINDS).split("(?m)^=== ")).stream()
                .skip(1)
                .toList();
        Judgements judgements = new Judgements();
        Map<String, String> expected = new LinkedHashMap<>();
        Map<String, String> found = new LinkedHashMap<>();
        try (TraefikComparison comparison = new TraefikComparison(directory)) {
            for (String kind : kinds) {
                String[] head = kind.lines().findFirst().orElseThrow().split(": ");
                String text = comparison.compare(new TraefikOriginal(head[0], files(kind)), judgements);
                expected.put(head[0], head[1]);
                found.put(head[0], services(text));
            }
        }
        System.out.println("Traefik, " + kinds.size() + " set-ups of public kinds: " + judgements);

        judgements.assertNoFault();
        assertThat(found).hasSizeGreaterThanOrEqualTo(10).isEqualTo(expected);
    }

    private static String services(String text) {
        long closed = text.lines().filter(line -> line.contains("0.0.0.0/32")).count();
        long all = text.lines().filter(line -> line.startsWith("    backends:")).count();
        return (all - closed) + " open, " + closed + " closed";
    }

    private static Map<String, String> files(String kind) {
        Map<String, String> files = new LinkedHashMap<>();
        List.of(kind.split("(?m)^--- ")).stream()
                .skip(1)
                .map(file -> file.split("\n", 2))
                .forEach(file -> files.put(file[0], file[1]));
        return files;
    }
}
