package org.bolabaden.outrider.core.config.yaml;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes quoted file content, which might be a secret, from the YAML parser's messages. */
public final class ParserMessageRedactor {
    // The parser quotes the file's text after these phrases. Elsewhere it shows only one character or a term of its
    // grammar.
    private static final Pattern FOUND =
            Pattern.compile("found undefined alias|tag handle|cannot represent a valid version|expected URI in UTF-8"
                    + "|expected escape sequence of \\S* ?hexadecimal numbers");

    private ParserMessageRedactor() {}

    /** Returns a parser's message or context without the text that it quotes from the file. */
    public static String of(String message) {
        Matcher found = FOUND.matcher(message);
        return found.find() ? message.substring(0, found.end()) : message;
    }
}
