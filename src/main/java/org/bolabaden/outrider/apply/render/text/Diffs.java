package org.bolabaden.outrider.apply.render.text;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Describes the differences between two versions of an output. */
public final class Diffs {
    // The number of context lines that diff -u shows.
    private static final int CONTEXT = 3;

    private Diffs() {}

    /**
     * The difference as {@code diff -u} prints it, each line ended by a line break; empty if the texts are equal.
     *
     * @param name the file's name, for the two header lines
     */
    public static String unified(String oldText, String newText, String name) {
        List<String> old = lines(oldText);
        List<String> unified =
                UnifiedDiffUtils.generateUnifiedDiff(name, name, old, DiffUtils.diff(old, lines(newText)), CONTEXT);
        return unified.isEmpty() ? "" : String.join("\n", unified) + "\n";
    }

    /** How much changed, in a few words: {@code 3 lines added, 1 removed}. */
    public static String summary(String oldText, String newText) {
        // Lines are counted and not aligned, because a diff takes time in the square of the changed lines. A moved line
        // counts as no change.
        Map<String, Integer> more = new HashMap<>();
        newText.lines().forEach(line -> more.merge(line, 1, Integer::sum));
        oldText.lines().forEach(line -> more.merge(line, -1, Integer::sum));
        int added = more.values().stream().mapToInt(times -> Math.max(times, 0)).sum();
        int removed =
                more.values().stream().mapToInt(times -> Math.max(-times, 0)).sum();
        return added + (added == 1 ? " line" : " lines") + " added, " + removed + " removed";
    }

    private static List<String> lines(String text) {
        return text.lines().toList();
    }
}
