package org.bolabaden.outrider.support.observe;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Decides which parts of a user's file a message may quote: those that look like a name, a number or an address.
 * Anything else may be a secret that was pasted into the wrong line, and any client that may read the status sees the
 * messages.
 *
 * <p>A text is split at the characters that join names. Each part must be a word, a number, or both side by side as in
 * {@code node1}. Hexadecimal digits, base64 and generated passwords have parts that are none of these. Hiding a
 * harmless text only makes the reader look into the file, at the position that every message names.
 */
public final class ConfigExcerptRedactor {
    /**
     * Texts this short are always quoted: so few characters are of no use to an attacker, and most errors are that
     * short.
     */
    private static final int SHORT = 5;

    private static final int MAX_LENGTH = 80;
    // A text of several words is quoted in messages only up to this length. Two short words may be a name, but a longer
    // text may be a passphrase.
    private static final int MAX_WITH_SPACE = 12;
    private static final int MAX_KEY = 32;
    private static final int MAX_DIGITS = 12;
    private static final int MAX_MIXED = 3;
    private static final int MAX_CONSONANTS = 5;

    private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}(?:[:/][0-9]{1,5})?"
            + "|\\[?[0-9A-Fa-f]{0,4}(?::[0-9A-Fa-f]{0,4}){2,7}]?(?::[0-9]{1,5})?");
    private static final Pattern JOINED = Pattern.compile("[\\p{L}0-9 ._:/*~,\\\\\\[\\]-]*");
    private static final Pattern PART = Pattern.compile("[^\\p{L}0-9]+");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,5}");
    private static final Pattern NUMBERED = Pattern.compile("\\p{L}{1,16}[0-9]{1,3}|[0-9]{1,5}\\p{L}{1,2}");
    // Matches a word in one case, with an initial capital, or in camel case.
    private static final Pattern WORD = Pattern.compile(
            "\\p{Ll}{1,20}|\\p{Lu}{1,16}|(?=.{1,24}$)\\p{Lu}?\\p{Ll}+(?:\\p{Lu}\\p{Ll}{2,})*|[\\p{L}&&[^A-Za-z]]{1,24}");
    private static final Pattern KEY = Pattern.compile("[A-Za-z]+(?:[_-][A-Za-z]+)*");
    private static final Pattern CALLED_SECRET =
            Pattern.compile("(?i).*(?:secret|passwor|passphrase|token|credential|api.?key).*");
    private static final String UNIT = "(?:%|ms|s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?|[kKMG]i?[bB]?)";
    private static final Pattern AMOUNT =
            Pattern.compile("[+-]?[0-9]{1,5}(?:[.,:][0-9]{1,5})? ?(?:" + UNIT + "(?: ?[0-9]{1,5} ?" + UNIT + ")*)?");

    private ConfigExcerptRedactor() {}

    /** Returns whether the text looks like a name, a word, an address, a path or a few of those. */
    public static boolean isName(String text) {
        return text.length() <= SHORT
                || (isPlain(text) && !CALLED_SECRET.matcher(text).matches());
    }

    private static boolean isPlain(String text) {
        return text.length() <= SHORT
                || ADDRESS.matcher(text).matches()
                || (text.length() <= MAX_LENGTH
                        && (text.length() <= MAX_WITH_SPACE || !hasWords(text))
                        && JOINED.matcher(text).matches()
                        && arePlain(List.of(PART.split(text))));
    }

    private static boolean hasWords(String text) {
        return text.indexOf(' ') >= 0 && text.chars().anyMatch(Character::isLetter);
    }

    /** Returns whether the text looks like an attempt at a number, a size, a percentage or a duration. */
    public static boolean isAmount(String text) {
        return text.length() <= SHORT || AMOUNT.matcher(text).matches();
    }

    /** Returns whether the text looks like an attempt at a configuration key. */
    public static boolean isKey(String text) {
        return text.length() <= SHORT
                || (text.length() <= MAX_KEY && KEY.matcher(text).matches() && arePlain(List.of(PART.split(text))));
    }

    /** Returns the text in quotes if it looks like a name, and else a description of its length. */
    public static String name(String text) {
        return isName(text) ? "'" + text + "'" : length(text);
    }

    /** Describes a text by its length, for a message that must not quote it. */
    public static String length(String text) {
        return "a text of " + text.codePointCount(0, text.length()) + " characters";
    }

    /** Returns a user-chosen name, or an ellipsis if it may be a secret. Use it for one of several names in a row. */
    public static String part(String text) {
        return isPlain(text) ? text : "…";
    }

    /**
     * Returns the path of a missing file, with an ellipsis for each part that does not look like a file name. The user
     * may have written the secret itself in place of its file's path.
     */
    public static String missing(Path file) {
        String names = StreamSupport.stream(file.spliterator(), false)
                .map(name -> isFileName(name.toString()) ? name.toString() : "…")
                .collect(Collectors.joining("/"));
        return file.isAbsolute() ? "/" + names : names;
    }

    // A word with a number attached is hidden: "hunter2" is a password, but "redis-2" and "redis2.txt" are files.
    private static boolean isFileName(String name) {
        return isPlain(name)
                && (name.length() <= SHORT || !NUMBERED.matcher(name).matches());
    }

    private static boolean arePlain(List<String> parts) {
        int digits = 0;
        int mixed = 0;
        int odd = 0;
        for (String part : parts) {
            digits += (int) part.chars().filter(Character::isDigit).count();
            if (part.isEmpty() || NUMBER.matcher(part).matches()) {
                continue;
            }
            if (NUMBERED.matcher(part).matches()) {
                mixed++;
                if (!isWord(part.replaceAll("[0-9]", ""))) {
                    return false;
                }
            } else if (!isWord(part)) {
                odd++;
                if (part.length() > SHORT) {
                    return false;
                }
            }
        }
        return digits <= MAX_DIGITS && mixed + odd <= MAX_MIXED && odd <= 1;
    }

    private static boolean isWord(String letters) {
        return WORD.matcher(letters).matches() && isSpeakable(letters);
    }

    /**
     * Rejects letters with too many consonants in a row: "xkqzvb" is not a word in any language that names come from.
     */
    private static boolean isSpeakable(String letters) {
        int consonants = 0;
        for (int at = 0; at < letters.length(); at++) {
            char c = letters.charAt(at);
            boolean consonant = c < 0x80 && "aeiouyAEIOUY".indexOf(c) < 0;
            consonants = consonant ? consonants + 1 : 0;
            if (consonants > MAX_CONSONANTS) {
                return false;
            }
        }
        return true;
    }
}
