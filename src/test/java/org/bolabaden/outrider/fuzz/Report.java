package org.bolabaden.outrider.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.bolabaden.outrider.support.files.TableInPage;

/** What came of a run, as a table: printed, and with {@code outrider.update-docs} in bench/RESULTS.md. */
final class Report {
    private static final TableInPage PAGE = new TableInPage(
            TableInPage.RESULTS, "<!-- figures: ./verify --fuzz --write -->\n", "<!-- end of figures -->\n");

    private static final String HEAD = """
            | target | inputs | taken | refused | broken | worst time |
            |---|--:|--:|--:|--:|--:|
            """;

    private final List<FuzzResult> scores = new ArrayList<>();

    void add(FuzzResult score) {
        scores.add(score);
        System.out.print(row(score));
    }

    private static String row(FuzzResult score) {
        return row(
                score.target(), score.inputs(), score.accepted(), score.refused(), score.broken(), score.worstNanos());
    }

    private static String row(String name, long inputs, long accepted, long refused, long broken, long nanos) {
        return String.format(
                Locale.ROOT,
                "| %s | %,d | %,d | %,d | %,d | %.1f ms |\n",
                name,
                inputs,
                accepted,
                refused,
                broken,
                nanos / 1e6);
    }

    private String table() {
        StringBuilder table = new StringBuilder(HEAD);
        scores.forEach(score -> table.append(row(score)));
        return table.append(row(
                        "**all**",
                        scores.stream().mapToLong(FuzzResult::inputs).sum(),
                        scores.stream().mapToLong(FuzzResult::accepted).sum(),
                        scores.stream().mapToLong(FuzzResult::refused).sum(),
                        scores.stream().mapToLong(FuzzResult::broken).sum(),
                        scores.stream().mapToLong(FuzzResult::worstNanos).max().orElse(0)))
                .toString();
    }

    void write() throws IOException {
        Files.writeString(Path.of("target", "hostile.md"), table());
        PAGE.updateOrAdd("Malicious input", table());
    }
}
