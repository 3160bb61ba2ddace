package org.bolabaden.outrider.cli.beside;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.bolabaden.outrider.support.files.TableInPage;

/** The table: in the build directory after each run, and with {@code outrider.update-docs} in bench/RESULTS.md. */
final class Report {
    private static final String BEGIN = "<!-- table of %s: by its test -->\n";
    private static final String END = "<!-- end of table -->\n";

    private static final String HEAD = """
            | set-up | requests | answered differently | failed |
            |---|--:|--:|--:|
            """;

    private Report() {}

    static void write(String proxy, Map<SetUp, List<Visits>> visits) throws IOException {
        StringBuilder table = new StringBuilder(HEAD);
        for (Map.Entry<SetUp, List<Visits>> tried : visits.entrySet()) {
            SetUp setUp = tried.getKey();
            List<Visits> all = tried.getValue();
            table.append("| [%s](../src/test/resources/beside/%s) | %,d | %,d | %,d |%n"
                    .formatted(
                            setUp.title(),
                            setUp.files(),
                            sum(all, Visits::requests),
                            sum(all, Visits::different),
                            sum(all, Visits::failed)));
        }
        Files.writeString(Path.of("target", "beside-" + proxy + ".md"), table);
        new TableInPage(TableInPage.RESULTS, BEGIN.formatted(proxy), END).update(earlier -> table.toString());
    }

    private static int sum(List<Visits> visits, ToIntFunction<Visits> count) {
        return visits.stream().mapToInt(count).sum();
    }
}
