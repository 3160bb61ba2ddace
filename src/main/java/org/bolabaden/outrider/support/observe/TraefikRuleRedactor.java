package org.bolabaden.outrider.support.observe;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the values that a rule of Traefik's expects of a header or a query. Such a value may be a key that passes a
 * login.
 *
 * <p>This class reads text and parses no rule, so it also finds a rule that has an error, or that stands inside a
 * message or a line of a file. If the end of a matcher cannot be found, the rest of the text is hidden. Hiding twice
 * changes nothing. Pure.
 */
public final class TraefikRuleRedactor {
    private static final String HIDDEN = "***";
    private static final String QUOTED = "(?:`[^`]*+`|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+')";
    // Traefik accepts several spellings of a name. Without a quote only the usual one counts, so that no sentence is
    // taken for a rule.
    private static final String NAME =
            "\\b((?i:header|query)[A-Za-z]{0,9}(?=\\s*+\\(\\s*+\\\\?[`\"'])|(?:Header|Query)[A-Za-z]{0,9}(?=\\([^*)]))";
    private static final String ARGUMENTS = "\\s*+(" + QUOTED + ")((?:\\s*+,\\s*+" + QUOTED + ")*+)[\\s,]*+\\)";
    // An ellipsis shows where a quoted rule was cut, and the message goes on.
    private static final Pattern MATCHER = Pattern.compile(NAME + "\\s*+\\((?:" + ARGUMENTS + "|[^…]*+)");
    // Traefik 2 has Query(`key=value`).
    private static final Pattern KEY_AND_VALUE = Pattern.compile("(?s)^(.[^=:\\s]*+[=:\\s]).+(.)$");

    private TraefikRuleRedactor() {}

    /** Returns the rule, or a text that may quote rules, with the values of headers and queries hidden. */
    public static String of(String text) {
        return text.indexOf('(') < 0
                ? text
                : MATCHER.matcher(text).replaceAll(matcher -> Matcher.quoteReplacement(hidden(matcher)));
    }

    private static String hidden(MatchResult matcher) {
        String key = matcher.group(2);
        if (key == null) {
            return matcher.group(1) + "(" + HIDDEN + ")";
        }
        String values = matcher.group(3).isEmpty() ? "" : ", `" + HIDDEN + "`";
        return matcher.group(1) + "(" + KEY_AND_VALUE.matcher(key).replaceFirst("$1" + HIDDEN + "$2") + values + ")";
    }
}
