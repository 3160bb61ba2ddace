package org.bolabaden.outrider.support.events;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The table of events in docs/reference/events.md. */
public final class EventTable {
    private static final Pattern NAME = Pattern.compile("`([a-z0-9_]+)`");

    private EventTable() {}

    /**
     * A row of it.
     *
     * @param events what it is about
     * @param levels of each of them, or of all
     * @param overWith the events that end the fault
     */
    public record Row(List<String> events, List<String> levels, List<String> overWith) {
        /** The level that it gives an event of its own. */
        String level(String event) {
            return levels.size() == 1 ? levels.getFirst() : levels.get(events.indexOf(event));
        }
    }

    /** All rows. */
    public static List<Row> rows() throws IOException {
        String page = Files.readString(Path.of("docs/reference/events.md"));
        return page.substring(page.indexOf("| event | level"))
                .lines()
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("\\|"))
                .map(cells -> new Row(names(cells[1]), List.of(cells[2].strip().split(", ")), names(cells[3])))
                .toList();
    }

    private static List<String> names(String cell) {
        return NAME.matcher(cell).results().map(name -> name.group(1)).toList();
    }
}
