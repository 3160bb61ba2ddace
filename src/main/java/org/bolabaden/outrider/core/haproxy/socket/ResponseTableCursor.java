package org.bolabaden.outrider.core.haproxy.socket;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the rows of a table from HAProxy. Cells are found by their column's name, so new columns of a later
 * version do no harm.
 *
 * <p>The statistics of the largest registry have three million cells, of which few are needed. So a row is split only
 * as far as it is read, and numbers are parsed in place.
 */
public final class ResponseTableCursor {
    // Caches the parsed header line. The statistics have two hundred columns and are read several times a second, while
    // the columns change only with HAProxy's version.
    private static final Map<Character, MemoizedResult<Map<String, Integer>>> COLUMNS = new ConcurrentHashMap<>();

    private final Iterator<String> rows;
    private final char separator;
    private Map<String, Integer> columns = Map.of();
    // Equal strings are shared, since names and states repeat from row to row and are kept for long.
    private final Map<String, String> texts = new HashMap<>();
    // Most cells equal the one above them, whose text is then used again without a look at the others.
    private @Nullable String[] above = new String[128];
    // The present row. Reading a string costs two calls for each letter in the native executable.
    private String row = "";
    private char[] line = new char[512];
    private int length;
    // The start in the row of each cell that has been found so far, followed by the start of the next cell.
    private int[] begins = new int[128];
    private int cells;

    private ResponseTableCursor(List<String> table, char separator) {
        this.rows = table.iterator();
        this.separator = separator;
    }

    /**
     * Opens a table whose first line names the columns; {@link #next} goes to its first row.
     *
     * @param separator between cells; those of CSV may be quoted and hold commas
     * @throws UnreadableReplyException when it is another text, or lacks one of these columns
     */
    public static ResponseTableCursor before(List<String> table, char separator, String... needed)
            throws UnreadableReplyException {
        ResponseTableCursor row = new ResponseTableCursor(table, separator);
        String header = row.rows.hasNext() ? row.rows.next() : "";
        if (header.startsWith("# ")) {
            row.columns = COLUMNS.computeIfAbsent(separator, _ -> new MemoizedResult<>())
                    .of(List.of(header), () -> row.readColumns(header));
        }
        if (!row.columns.keySet().containsAll(List.of(needed))) {
            throw new UnreadableReplyException(
                    "a table with the columns " + String.join(", ", needed), String.join("\n", table));
        }
        return row;
    }

    private Map<String, Integer> readColumns(String header) {
        load(header);
        Map<String, Integer> names = new HashMap<>();
        begins[0] = 2;
        for (int column = 0; has(column); column++) {
            names.putIfAbsent(cell(column).strip(), column);
        }
        return names;
    }

    /** Goes to the next row; false: there is none. */
    public boolean next() {
        if (!rows.hasNext()) {
            return false;
        }
        load(rows.next());
        return true;
    }

    private void load(String text) {
        row = text;
        length = row.length();
        if (length > line.length) {
            line = new char[Math.max(length, 2 * line.length)];
        }
        row.getChars(0, length, line, 0);
        begins[0] = 0;
        cells = 0;
    }

    private boolean has(int column) {
        while (cells <= column && begins[cells] <= length) {
            int at = begins[cells];
            for (boolean quoted = false; at < length && (quoted || line[at] != separator); at++) {
                quoted ^= line[at] == '"';
            }
            if (++cells == begins.length) {
                begins = Arrays.copyOf(begins, 2 * cells);
                above = Arrays.copyOf(above, 2 * cells);
            }
            begins[cells] = at + 1;
        }
        return column < cells;
    }

    private String cell(int column) {
        return row.substring(begins[column], begins[column] + width(column)).replace("\"", "");
    }

    private int width(int column) {
        return begins[column + 1] - 1 - begins[column];
    }

    /** Whether the row goes as far as that column. */
    public boolean has(String name) {
        Integer column = columns.get(name);
        return column != null && has(column);
    }

    /** The cell of that column; an absent one is empty. */
    public String text(String name) {
        Integer column = columns.get(name);
        if (column == null || !has(column) || width(column) == 0) {
            return "";
        }
        String text = above[column];
        if (text == null || text.length() != width(column) || !row.startsWith(text, begins[column])) {
            text = shared(cell(column));
            above[column] = text;
        }
        return text;
    }

    /** Returns an equal string from an earlier row if there is one, to save memory. */
    private String shared(String text) {
        return texts.computeIfAbsent(text, Function.identity());
    }

    /** The cell as a number; an absent one, or one that is no number, is 0. */
    public long number(String name) {
        Integer column = columns.get(name);
        if (column == null || !has(column) || width(column) == 0) {
            return 0;
        }
        char first = line[begins[column]];
        if (width(column) == 1 && first >= '0' && first <= '9') {
            return (long) first - '0';
        }
        try {
            return Long.parseLong(row, begins[column], begins[column] + width(column), 10);
        } catch (NumberFormatException notANumber) {
            return 0;
        }
    }
}
