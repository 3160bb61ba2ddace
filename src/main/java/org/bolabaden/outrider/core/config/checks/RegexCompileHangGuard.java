package org.bolabaden.outrider.core.config.checks;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the expressions that RE2/J 1.8 never finishes compiling. To ignore case, it walks from a letter through its
 * other cases until it is back at that letter. From nine old Cyrillic letters the walk does not come back. Pure.
 */
final class RegexCompileHangGuard {
    private static final int FIRST = 0x1c80;
    private static final int LAST = 0x1c88;
    // A range from A to this letter has all letters with cases, and is not walked.
    private static final int LAST_WITH_CASES = 0x1044f;
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[msU]*+i");
    private static final Pattern CHARACTER = Pattern.compile(
            "\\\\x\\{0*(\\p{XDigit}{1,6})}|\\\\x(\\p{XDigit}{2})|\\\\([0-7]{1,3})|\\\\?(.)", Pattern.DOTALL);

    private RegexCompileHangGuard() {}

    static boolean isEndless(String expression) {
        return IGNORES_CASE.matcher(expression).find()
                && RegexSizeEstimator.tokens(expression).anyMatch(RegexCompileHangGuard::hasSuchALetter);
    }

    private static boolean hasSuchALetter(String token) {
        int[] all = CHARACTER
                .matcher(token)
                .results()
                .mapToInt(RegexCompileHangGuard::codePoint)
                .toArray();
        return IntStream.range(0, all.length)
                .anyMatch(at -> isEndless(all[at], all[at])
                        || (at >= 2 && all[at - 1] == '-' && isEndless(all[at - 2], all[at]) && token.startsWith("[")));
    }

    private static boolean isEndless(int from, int to) {
        return from <= LAST && to >= FIRST && (from > 'A' || to < LAST_WITH_CASES);
    }

    private static int codePoint(MatchResult written) {
        if (written.group(4) != null) {
            return written.group(4).codePointAt(0);
        }
        return written.group(3) != null
                ? Integer.parseInt(written.group(3), 8)
                : Integer.parseInt(written.group(written.group(1) != null ? 1 : 2), 16);
    }
}
