package org.bolabaden.outrider.core.config.checks;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells from an expression's text how many steps RE2/J would compile it to, at most. The library has no limit of its
 * own, and writes every counted repeat out: the 23 characters of {@code ((a{1000}){1000}){1000}} become a billion
 * steps. Pure.
 */
public final class RegexSizeEstimator {
    /** The most steps of one expression. They take about a megabyte. */
    public static final int MAX_STEPS = 10_000;

    // The table of a Unicode class such as \pL takes as much memory as this many steps. Its repeats share it.
    private static final int TABLE = 60;
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "\\\\Q(?<quoted>.*?)(?:\\\\E|\\z)",
                    "\\\\[pPx]\\{[^}]*+}|\\\\[pP]?.",
                    "\\[\\^?+]?+(?:\\[:\\^?[a-z]++:]|(?:\\\\[pP](?:\\{[^}]*+}|.)|\\\\[dDsSwW])|(?:\\\\.|[^]])(?:-(?:\\\\.|[^]]))?+)*+]",
                    "(?<flags>\\(\\?[imsU-]*+\\))",
                    "\\{(?<least>0|[1-9][0-9]{0,3})(?:,(?<most>0|[1-9][0-9]{0,3})?)?}",
                    "."),
            Pattern.DOTALL);

    private final Deque<Long> beforeGroups = new ArrayDeque<>();
    // Every program has a step that fails and one that matches, and an empty expression has one more.
    private long steps = 3;
    // The steps of the character or group that a repeat would apply to.
    private long last;

    private RegexSizeEstimator() {}

    /**
     * Returns the steps, or some number above {@link #MAX_STEPS}. The result for a malformed expression means nothing.
     */
    public static long of(String expression) {
        RegexSizeEstimator size = new RegexSizeEstimator();
        Matcher token = TOKEN.matcher(expression);
        while (size.steps <= MAX_STEPS && token.find()) {
            size.read(token);
        }
        return size.steps + TABLE * (expression.split("\\\\[pP]", -1).length - 1L);
    }

    /** Splits an expression into characters, escapes, whole character classes and operators. */
    static Stream<String> tokens(String expression) {
        return TOKEN.matcher(expression).results().map(token -> token.group());
    }

    private void read(Matcher token) {
        if (token.group("least") != null) {
            int min = Integer.parseInt(token.group("least"));
            int max = token.group("most") == null ? min : Integer.parseInt(token.group("most"));
            grow(last * Math.max(0, max - 1) + Math.max(0, max - min) + 2);
        } else if (token.group("quoted") != null) {
            token.group("quoted").chars().forEach(_ -> add(1));
        } else if (token.group("flags") == null) {
            switch (token.group()) {
                case "(" -> beforeGroups.push(steps);
                case ")" -> {
                    last = beforeGroups.isEmpty() ? 0 : steps - beforeGroups.pop();
                    grow(3);
                }
                case "*", "+", "?" -> grow(2);
                case "|" -> add(2);
                default -> add(1);
            }
        }
    }

    private void add(int size) {
        steps += size;
        last = size;
    }

    private void grow(long more) {
        steps += more;
        last += more;
    }
}
