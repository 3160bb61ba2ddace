package org.bolabaden.outrider.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.bolabaden.outrider.support.files.TableInPage;

/**
 * A table of the scenarios' outcomes. It is written to the build directory after each run, and with {@code
 * outrider.update-docs} to bench/RESULTS.md, if that page has it.
 */
public final class Report {
    private static final String HEAD = """
        | | requests | failed: in flight | failed: else | went to another node | recovery | convergence | failed writes | longest without a write | acknowledged writes lost |
        |---|--:|--:|--:|--:|--:|--:|--:|--:|--:|
        """;

    private final String kind;
    private final TableInPage page;
    private final List<Outcome> outcomes = new ArrayList<>();

    /** Creates the report of {@code ./verify --KIND}. */
    public Report(String kind) {
        this.kind = kind;
        page = new TableInPage(
                TableInPage.RESULTS,
                "<!-- figures: ./verify --" + kind + " --write -->\n",
                "<!-- end of figures -->\n");
    }

    synchronized void add(Outcome outcome) {
        outcomes.add(outcome);
        System.out.print(row(outcome));
    }

    /** Returns the table with new rows for the scenarios that ran. The other rows stay. */
    private String table(String earlier) {
        Map<String, String> rows = new LinkedHashMap<>();
        earlier.lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| |"))
                .forEach(line -> rows.put(title(line), line + "\n"));
        outcomes.forEach(outcome -> rows.put(title(row(outcome)), row(outcome)));
        return HEAD + String.join("", rows.values());
    }

    private static String title(String row) {
        return row.split(" \\| ", 2)[0];
    }

    private static String row(Outcome outcome) {
        return "| %s | %,d | %d | %d | %d | %s | %s | %d | %s | %d |%n"
                .formatted(
                        outcome.title(),
                        outcome.requests(),
                        outcome.inFlight(),
                        outcome.lost().size(),
                        outcome.elsewhere(),
                        seconds(outcome.recovery()),
                        seconds(outcome.convergence()),
                        outcome.failedWrites(),
                        seconds(outcome.withoutWrites()),
                        outcome.lostWrites());
    }

    private static String seconds(Duration time) {
        return time.isZero() ? "–" : String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1_000.0);
    }

    public void write() throws IOException {
        if (outcomes.isEmpty()) {
            return;
        }
        Files.writeString(Path.of("target", kind + ".md"), table(""));
        if (page.exists()) {
            page.update(this::table);
        }
    }
}
