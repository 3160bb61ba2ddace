package org.bolabaden.outrider.core.config.yaml;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Explains why a file is not valid YAML and what to write instead, since the parser talks only of its grammar. It
 * recognises common errors with spaces, quotes and copied text.
 *
 * @param lines the file's lines, up to the one at which parsing failed
 * @param column the column of the failure, from 1
 * @param message the parser's message
 * @param begun the line, from 1, at which the construct being parsed began
 * @param what the parser's name for that construct; may be empty
 * @param keys tests whether a word is a key of Outrider's files
 */
record YamlSyntaxErrorHints(
        List<String> lines, int column, String message, int begun, String what, Predicate<String> keys) {
    private static final Pattern UNSEEN_SPACE = Pattern.compile("[\u00a0\u2007\u202f\u3000]");
    private static final Pattern WINDOWS_IN_QUOTES = Pattern.compile("\"[A-Za-z]:\\\\");
    // Matches a key without a space after its colon, but not an address or a URL: "- node1:8080" is a backend.
    private static final Pattern JOINED = Pattern.compile(
            "\\s*(?:- +(?![^:]*:[0-9]))?([A-Za-z_][A-Za-z0-9_-]*):(?!//)[^\\s:].*|.*[{,]\\s*([A-Za-z_][A-Za-z0-9_-]*):(?!//)[^\\s:].*");
    private static final Pattern SPECIAL = Pattern.compile("(?<=^|[\\s\\[{,])[*&@`%!][^\\s,\\]}]*");

    /** Returns a better message than the parser's, or "" if there is none. */
    String remedy() {
        return Stream.<Supplier<Optional<String>>>of(
                        this::tab,
                        this::copied,
                        this::joined,
                        this::special,
                        this::escape,
                        this::variable,
                        this::open,
                        this::indented)
                .map(Supplier::get)
                .flatMap(Optional::stream)
                .findFirst()
                .orElse("");
    }

    private String line() {
        return lines.isEmpty() ? "" : lines.getLast();
    }

    private String before() {
        return line().substring(0, Math.min(Math.max(column - 1, 0), line().length()));
    }

    private Optional<String> tab() {
        boolean tab = line().startsWith("\t", before().length()) || (before().isBlank() && before().indexOf('\t') >= 0);
        return when(tab, "the line is indented with a tab, expected spaces");
    }

    private Optional<String> copied() {
        if (WINDOWS_IN_QUOTES.matcher(line()).find()) {
            return Optional.of(
                    "this is a Windows path: write the path on this machine, with /, as in /etc/outrider/file");
        }
        if (line().startsWith("```")) {
            return Optional.of("this line is a Markdown code fence, expected the file without it");
        }
        // All lines are searched: a no-break space after a colon hides the key, but the parser fails only some lines
        // later.
        for (int at = 0; at < lines.size(); at++) {
            if (UNSEEN_SPACE.matcher(withoutComment(lines.get(at))).find()) {
                return Optional.of("line " + (at + 1)
                        + " has a no-break space, probably copied from a web page: retype the space");
            }
        }
        return Optional.empty();
    }

    /**
     * Finds a key without a space after its colon. YAML reads it as a text that continues on the next line, where the
     * parser then fails.
     */
    private Optional<String> joined() {
        int seen = 0;
        for (int at = lines.size() - 1; at >= 0 && seen < 2; at--) {
            String text = withoutComment(lines.get(at));
            Matcher joined = JOINED.matcher(text);
            if (joined.matches()) {
                String key = joined.group(1) == null ? joined.group(2) : joined.group(1);
                return Optional.of("line " + (at + 1) + " has no space after "
                        + (keys.test(key) ? "'" + key + ":'" : "a colon") + ", expected one");
            }
            seen += text.isBlank() ? 0 : 1;
        }
        return Optional.empty();
    }

    private Optional<String> special() {
        return SPECIAL.matcher(line())
                .results()
                .filter(word -> word.start() <= column - 1 && column - 1 <= word.end())
                .findFirst()
                .map(word -> "text that begins with " + word.group().charAt(0)
                        + " has a special meaning in YAML, expected quotes around it");
    }

    private Optional<String> escape() {
        return when(
                message.contains("escape"),
                "a \\ in double quotes begins an escape, expected single quotes around the text");
    }

    private Optional<String> variable() {
        return YamlNode.Scalar.variable(line())
                .map(
                        name -> name
                                + " is not expanded, expected the value itself; substitute variables first, with envsubst for example");
    }

    private Optional<String> open() {
        if (what.contains("quoted scalar")) {
            return Optional.of("the text in quotes that begins in line " + begun + " has no quote at its end");
        }
        String bracket = what.contains("flow mapping") ? "{" : what.contains("flow sequence") ? "[" : "";
        return when(
                !bracket.isEmpty(),
                "what begins with " + bracket + " in line " + begun + " is not closed, or a comma is missing in it");
    }

    private Optional<String> indented() {
        return when(
                message.contains("but found '<block"),
                "the line is indented differently from the rest of its block, expected the same number of spaces");
    }

    private static Optional<String> when(boolean so, String remedy) {
        return so ? Optional.of(remedy) : Optional.empty();
    }

    private static String withoutComment(String line) {
        return line.replaceFirst("(^|\\s)#.*", "");
    }
}
