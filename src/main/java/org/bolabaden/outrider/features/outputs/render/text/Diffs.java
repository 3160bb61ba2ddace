package org.bolabaden.outrider.features.outputs.render.text;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import com.github.difflib.patch.Patch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Describes the differences between two versions of an output. */
public final class Diffs {
    // The number of context lines that diff -u shows.
    private static final int CONTEXT = 3;

    // Aligning lines takes time in the square of the changed ones. A larger change is shown as the whole file replaced.
    private static final int MAX_ALIGNED = 5_000;

    private Diffs() {}

    /** The changed lines, counted and not aligned. A moved line counts as no change. */
    private record Changes(int added, int removed) {
        static Changes between(String oldText, String newText) {
            Map<String, Integer> more = new HashMap<>();
            newText.lines().forEach(line -> more.merge(line, 1, Integer::sum));
            oldText.lines().forEach(line -> more.merge(line, -1, Integer::sum));
            return new Changes(
                    more.values().stream().mapToInt(times -> Math.max(times, 0)).sum(),
                    more.values().stream()
                            .mapToInt(times -> Math.max(-times, 0))
                            .sum());
        }

        int total() {
            return added + removed;
        }
    }

    /**
     * The difference as {@code diff -u} prints it, each line ended by a line break; empty if the texts are equal.
     *
     * @param name the file's name, for the two header lines
     */
    public static String unified(String oldText, String newText, String name) {
        List<String> old = lines(oldText);
        List<String> next = lines(newText);
        Patch<String> patch =
                Changes.between(oldText, newText).total() <= MAX_ALIGNED ? DiffUtils.diff(old, next) : whole(old, next);
        List<String> unified = UnifiedDiffUtils.generateUnifiedDiff(name, name, old, patch, CONTEXT);
        return unified.isEmpty() ? "" : String.join("\n", unified) + "\n";
    }

    private static Patch<String> whole(List<String> old, List<String> next) {
        Patch<String> patch = new Patch<>();
        patch.addDelta(new ChangeDelta<>(new Chunk<>(0, old), new Chunk<>(0, next)));
        return patch;
    }

    /** How much changed, in a few words: {@code 3 lines added, 1 removed}. */
    public static String summary(String oldText, String newText) {
        Changes changes = Changes.between(oldText, newText);
        return changes.added() + (changes.added() == 1 ? " line" : " lines") + " added, " + changes.removed()
                + " removed";
    }

    private static List<String> lines(String text) {
        return text.lines().toList();
    }
}
