package org.bolabaden.outrider.core.config.checks;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * A regular expression in the syntax of RE2, which is matched in a time that grows with the text alone: a hostile
 * response cannot make it slow.
 *
 * @param text as it was written; 1 to 1024 characters
 */
public record Regex(String text) {
    /** The maximum length of an expression, in characters. */
    public static final int MAX_LENGTH = 1024;

    // Thousands of backends may inherit one expression, so they share its compiled form for as long as a registry has
    // it.
    private static final Map<Regex, Pattern> COMPILED = Collections.synchronizedMap(new WeakHashMap<>());

    public Regex {
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("not 1 to " + MAX_LENGTH + " characters");
        }
        if (RegexSizeEstimator.of(text) > RegexSizeEstimator.MAX_STEPS) {
            throw new ConfigValueOverLimitException(
                    "the expression is too large with its repeats written out, expected at most "
                            + RegexSizeEstimator.MAX_STEPS + " steps; write + or * in place of a count such as {1000}");
        }
        if (RegexCompileHangGuard.isEndless(text)) {
            throw new ConfigValueOverLimitException(
                    "(?i) cannot be used with the letters U+1C80 to U+1C88, expected a range without them, or no (?i)");
        }
        try {
            Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("not an RE2 expression: " + e.getMessage(), e);
        }
    }

    /** Returns the compiled expression. */
    public Pattern pattern() {
        return COMPILED.computeIfAbsent(this, _ -> Pattern.compile(text));
    }
}
