package org.bolabaden.outrider.blackbox.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.files.TableInPage;

/** The table of docs/reference/http-api.md. */
final class SecurityTable {
    private static final TableInPage PAGE = new TableInPage(
            Path.of("docs/reference/http-api.md"),
            "<!-- who may do what: by SecurityTableIT -->\n",
            "<!-- end of table -->\n");

    private SecurityTable() {}

    /** The goals that an attacker reached on the node without locks, and on the node with all of them. */
    record Achieved(Set<Act> open, Set<Act> locked) {
        /** The word of the table for that. */
        String word(Act act) {
            boolean atFirst = open.contains(act);
            boolean still = locked.contains(act);
            return still ? atFirst ? "yes" : "only with locks" : atFirst ? "until locked" : "no";
        }
    }

    /** What the page says, by row and column. */
    static Map<Somebody, Map<Act, String>> written() throws IOException {
        Map<String, String[]> rows = PAGE.read()
                .lines()
                .map(line -> line.split("\\s*\\|\\s*", -1))
                .filter(cells -> cells.length > Act.values().length)
                .collect(Collectors.toMap(cells -> cells[1], cells -> cells, (first, second) -> first));
        Map<Somebody, Map<Act, String>> written = new EnumMap<>(Somebody.class);
        for (Somebody one : Somebody.values()) {
            String[] cells = rows.getOrDefault(one.title(), new String[0]);
            Map<Act, String> row = new EnumMap<>(Act.class);
            for (Act act : Act.values()) {
                int column = 2 + act.ordinal();
                row.put(act, column < cells.length ? cells[column] : "not there");
            }
            written.put(one, row);
        }
        return written;
    }

    /** Writes what was tried into the build directory, and with {@code outrider.update-docs} into the page. */
    static void write(Map<Somebody, Achieved> tried) throws IOException {
        String table = line("", Stream.of(Act.values()).map(Act::title).collect(Collectors.joining(" | ")))
                + "|---" + "|---".repeat(Act.values().length) + "|\n"
                + Stream.of(Somebody.values())
                        .map(one -> line(
                                one.title(),
                                Stream.of(Act.values())
                                        .map(act -> tried.get(one).word(act))
                                        .collect(Collectors.joining(" | "))))
                        .collect(Collectors.joining());
        Files.writeString(Path.of("target", "who-may-do-what.md"), table);
        PAGE.update(earlier -> table);
    }

    private static String line(String first, String others) {
        return "| " + first + " | " + others + " |\n";
    }
}
