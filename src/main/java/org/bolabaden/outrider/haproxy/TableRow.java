package org.bolabaden.outrider.haproxy;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The present row of a table that HAProxy tells. Cells are found by the name of their column, so that new ones of a later version
 * do no harm.
 *
 * <p>The statistics of the largest registry are three million cells, of which few are wanted: a row is taken apart only as far
 * as it is asked, and a number is read where it stands.
 */
final class TableRow {
    private final String table;
    private final char separator;
    private final Map<String, Integer> columns = new HashMap<>();
    // Names and states are repeated from row to row, and kept for long.
    private final Map<String, String> texts = new HashMap<>();
    // Where each cell begins, as far as that is known, and where the one after the last of these would.
    private int[] begins = new int[128];
    private int cells;
    private int end = -1;

    private TableRow(String table, char separator) {
        this.table = table;
        this.separator = separator;
    }

    /**
     * A table whose first line names the columns; {@link #next} goes to its first row.
     *
     * @param separator between cells; those of CSV may be quoted and hold commas
     * @throws UnreadableReplyException when it is another text, or lacks one of these columns
     */
    static TableRow before(String table, char separator, String... needed) throws UnreadableReplyException {
        TableRow row = new TableRow(table, separator);
        if (table.startsWith("# ") && row.next()) {
            row.begins[0] = 2;
            for (int column = 0; row.has(column); column++) {
                row.columns.putIfAbsent(row.cell(column).strip(), column);
            }
        }
        if (!row.columns.keySet().containsAll(List.of(needed))) {
            throw new UnreadableReplyException("a table with the columns " + String.join(", ", needed), table);
        }
        return row;
    }

    /** Goes to the next row; false: there is none. */
    boolean next() {
        begins[0] = end + 1;
        cells = 0;
        int lineEnd = table.indexOf('\n', begins[0]);
        end = lineEnd < 0 ? table.length() : lineEnd;
        return begins[0] < table.length();
    }

    private boolean has(int column) {
        while (cells <= column && begins[cells] <= end) {
            int at = begins[cells];
            for (boolean quoted = false; at < end && (quoted || table.charAt(at) != separator); at++) {
                quoted ^= table.charAt(at) == '"';
            }
            if (++cells == begins.length) {
                begins = Arrays.copyOf(begins, 2 * cells);
            }
            begins[cells] = at + 1;
        }
        return column < cells;
    }

    private String cell(int column) {
        return table.substring(begins[column], begins[column + 1] - 1).replace("\"", "");
    }

    /** Whether the row goes as far as that column. */
    boolean has(String name) {
        Integer column = columns.get(name);
        return column != null && has(column);
    }

    /** The cell of that column; an absent one is empty. */
    String text(String name) {
        Integer column = columns.get(name);
        return column == null || !has(column) ? "" : shared(cell(column));
    }

    /** An equal text that an earlier row had, or else this one. */
    String shared(String text) {
        return texts.computeIfAbsent(text, Function.identity());
    }

    /** The cell as a number; an absent one, or one that is no number, is 0. */
    long number(String name) {
        Integer column = columns.get(name);
        if (column == null || !has(column) || begins[column + 1] - 1 == begins[column]) {
            return 0;
        }
        try {
            return Long.parseLong(table, begins[column], begins[column + 1] - 1, 10);
        } catch (NumberFormatException notANumber) {
            return 0;
        }
    }
}
