package org.bolabaden.outrider.support.observe;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes possible secrets from another program's output. Programs quote what they fail on, such as a line of a
 * configuration or a URL with its user. The words that explain the fault are kept.
 *
 * <p>It hides values that follow a name such as {@code password}, in the output or in the file that the program was
 * given. It also hides the users and queries of URLs, and everything that looks generated.
 */
public final class ProgramOutputRedactor {
    private static final String HIDDEN = "…";
    private static final int MIN_SECRET = 4;
    // The limit on a line's length, above that of any real message. A program may print a line that never ends.
    private static final int MAX_LENGTH = 1_000;
    private static final String NAMES = "pass(?:word|wd|phrase)?|pwd|secret|token|api[_-]?key|authorization"
            + "|credentials?|cookie|private[_-]?key";
    // Matches "password: x" or "token=x", up to the closing quote or the end of the line.
    private static final Pattern NAMED = Pattern.compile("(?i)(?<!unexpected )(?<![\\w-])([\\w-]*(?:" + NAMES
            + ")[\\w-]*[\"']?\\s*[:=]\\s*)(?:\"[^\"]*\"?|'[^']*'?|[^\\s\"'][^\"';]*)");
    private static final Pattern USER_OF_URL = Pattern.compile("://[^\\s'\"]*@");
    private static final Pattern QUERY = Pattern.compile("(://[^\\s'\"?]*)\\?[^\\s'\"]*");
    private static final Pattern WORD = Pattern.compile("\\S{8,}");
    private static final Pattern PART = Pattern.compile("[\\p{L}0-9]+");
    private static final Pattern PLAIN = Pattern.compile("\\p{Ll}+|\\p{Lu}+|[0-9]+");
    private static final Pattern CHANGE =
            Pattern.compile("(?<=[0-9])(?=\\p{L})|(?<=\\p{L})(?=[0-9])|(?<=\\p{Ll})(?=\\p{Lu})");
    private static final int MAX_WORD = 40;

    private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)#.*");
    // In a file the separator is optional, because HAProxy writes "auth NAME:PASSWORD" and "insecure-password X".
    private static final Pattern NAMED_IN_FILE = Pattern.compile("(?i)(?<![\\w-])(?:auth(?![\\w-])|[\\w-]*(?:" + NAMES
            + ")[\\w-]*)[\"']?\\s*[:=]?\\s*(?:\"([^\"]*)\"?|'([^']*)'?|(?:(?:basic|bearer)\\\\? )?(\\S+))");
    private static final Pattern SCHEME = Pattern.compile("(?i)^(?:basic|bearer)\\\\? ");

    private final List<String> secrets;

    private ProgramOutputRedactor(List<String> secrets) {
        this.secrets = List.copyOf(secrets);
    }

    /** Returns the filter for a program that was not given a file to validate. */
    public static ProgramOutputRedactor ofAny() {
        return new ProgramOutputRedactor(List.of());
    }

    /**
     * Returns the filter for a program that was given this text to validate. It also hides the secrets found in the
     * text.
     */
    public static ProgramOutputRedactor about(String text) {
        // Longer secrets are replaced first, so that no remainder is left where one begins with another.
        TreeSet<String> found = new TreeSet<>(
                Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));
        text.lines().forEach(line -> {
            Matcher named = NAMED_IN_FILE.matcher(COMMENT.matcher(line).replaceFirst(""));
            while (named.find()) {
                Stream.of(1, 2, 3)
                        .map(named::group)
                        .filter(secret -> secret != null)
                        .flatMap(secret ->
                                Stream.of(secret, SCHEME.matcher(secret).replaceFirst("")))
                        .flatMap(secret -> Stream.of(secret, secret.substring(secret.indexOf(':') + 1)))
                        // A template expression is only a placeholder for a secret, so it is not hidden.
                        .filter(secret -> secret.length() >= MIN_SECRET && !secret.startsWith("{"))
                        .forEach(found::add);
            }
        });
        return new ProgramOutputRedactor(List.copyOf(found));
    }

    /** Returns the line with possible secrets hidden. */
    public String shown(String line) {
        String text = line.length() <= MAX_LENGTH ? line : PrintableText.beginning(line, MAX_LENGTH) + HIDDEN;
        text = USER_OF_URL.matcher(text).replaceAll("://");
        text = QUERY.matcher(text).replaceAll("$1");
        for (String secret : secrets) {
            text = text.replace(secret, HIDDEN);
        }
        text = NAMED.matcher(text).replaceAll("$1" + HIDDEN);
        return WORD.matcher(text).replaceAll(word -> Matcher.quoteReplacement(withoutGenerated(word.group())));
    }

    /** Hides the generated-looking parts of a path or name, and keeps its plain parts. */
    private static String withoutGenerated(String word) {
        return PART.matcher(word).results().noneMatch(part -> isGenerated(part.group()))
                ? word
                : PART.matcher(word)
                        .replaceAll(part -> PLAIN.matcher(part.group()).matches() ? part.group() : HIDDEN);
    }

    /**
     * A word looks generated if it is very long, or switches three times between letters and digits or from lower to
     * upper case.
     */
    private static boolean isGenerated(String part) {
        return part.length() > MAX_WORD
                || (part.length() >= 8
                        && CHANGE.matcher(part).results().limit(3).count() == 3);
    }
}
