package org.bolabaden.outrider.core.config.yaml;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the known name that a misspelt one was meant to be. */
public final class SpellingSuggester {
    private static final int MAX_LENGTH = 40;

    private SpellingSuggester() {}

    /** Returns the closest candidate, if it is close enough that the guess is more often right than wrong. */
    public static Optional<String> of(String written, List<String> candidates) {
        if (written.isEmpty() || written.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String plain = plain(written);
        return candidates.stream()
                .filter(candidate -> distance(plain, plain(candidate)) <= Math.max(1, candidate.length() / 3))
                .min(Comparator.comparingInt(candidate -> distance(plain, plain(candidate))));
    }

    // Differences in case, and between hyphen and underscore, do not count as distance.
    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace('-', '_');
    }

    /** Counts the edits (insert, delete, replace, swap two neighbours) that turn one text into the other. */
    private static int distance(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                edits[i][j] = i == 0 || j == 0 ? i + j : minEdits(edits, from, i, to, j);
            }
        }
        return edits[from.length()][to.length()];
    }

    private static int minEdits(int[][] edits, String from, int i, String to, int j) {
        boolean same = from.charAt(i - 1) == to.charAt(j - 1);
        boolean swapped =
                i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1);
        int inserted = 1 + Math.min(edits[i - 1][j], edits[i][j - 1]);
        int replaced = edits[i - 1][j - 1] + (same ? 0 : 1);
        int min = Math.min(inserted, replaced);
        return swapped ? Math.min(min, 1 + edits[i - 2][j - 2]) : min;
    }
}
