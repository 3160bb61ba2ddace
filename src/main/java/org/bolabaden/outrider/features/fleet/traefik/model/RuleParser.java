package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a rule: matchers with quoted arguments, joined by {@code &&}, {@code ||}, {@code !} and parentheses. In strict
 * mode it refuses what Traefik 3 refuses. In lenient mode it accepts any matcher, so that it reads the rules of older
 * and newer releases too.
 */
final class RuleParser {
    // The limit on nesting is deeper than any real rule, and far from a stack overflow.
    private static final int MAX_DEPTH = 100;
    private static final Pattern NAME_LIKE =
            Pattern.compile("(?:\\*\\*?|(?<![A-Za-z0-9_-])[A-Za-z0-9_-]++)(?:\\.[A-Za-z0-9_-]++)++");

    private final String text;
    private final Optional<Protocol> strictFor;
    private int at;
    private int depth;

    private RuleParser(String text, Optional<Protocol> strictFor) {
        this.text = text;
        this.strictFor = strictFor;
    }

    static Rule strict(String text, Protocol protocol) {
        return new RuleParser(text, Optional.of(protocol)).whole();
    }

    static Rule lenient(String text) {
        return new RuleParser(text, Optional.empty()).whole();
    }

    /** Stands in for an unreadable rule: every word that looks like a host name, under an unknown condition. */
    static Rule guess(String text) {
        List<Rule> hosts = NAME_LIKE
                .matcher(text)
                .results()
                .<Rule>map(word -> Rule.Matcher.of("host", List.of(word.group())))
                .toList();
        return new Rule.All(List.of(new Rule.Any(hosts), Rule.Matcher.of("unreadable", List.of(text))));
    }

    private Rule whole() {
        Rule rule = alternatives();
        if (at < text.length()) {
            throw wrong("expected && or || or the end");
        }
        return rule;
    }

    private Rule alternatives() {
        if (++depth > MAX_DEPTH) {
            throw wrong("nested too deep");
        }
        List<Rule> any = new ArrayList<>();
        do {
            List<Rule> all = new ArrayList<>();
            do {
                all.add(term());
            } while (takes("&&"));
            any.add(all.size() == 1 ? all.getFirst() : new Rule.All(List.copyOf(all)));
        } while (takes("||"));
        depth--;
        return any.size() == 1 ? any.getFirst() : new Rule.Any(List.copyOf(any));
    }

    private Rule term() {
        boolean negated = false;
        while (takes("!")) {
            negated = !negated;
        }
        Rule term;
        if (takes("(")) {
            term = alternatives();
            require(")", "expected )");
        } else {
            term = matcher();
        }
        return negated ? new Rule.Not(term) : term;
    }

    private Rule matcher() {
        String name = name();
        strictFor.ifPresent(protocol -> MatcherValidator.checkName(name, protocol));
        require("(", "expected ( after " + name);
        List<String> arguments = arguments();
        if (strictFor.isPresent()) {
            MatcherValidator.checkArguments(name, arguments);
        } else if (arguments.isEmpty()) {
            throw wrong("expected an argument of " + name);
        }
        return Rule.Matcher.of(name.toLowerCase(Locale.ROOT), arguments);
    }

    private String name() {
        int start = at;
        while (at < text.length() && Character.isLetterOrDigit(text.charAt(at))) {
            at++;
        }
        if (at == start) {
            throw wrong("expected a matcher such as Host(`example.org`)");
        }
        return text.substring(start, at);
    }

    private List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        if (!takes(")")) {
            do {
                arguments.add(quoted());
            } while (takes(","));
            require(")", "expected , or )");
        }
        return arguments;
    }

    /** Reads a Go string, which is literal in backticks and has escapes in double quotes. */
    private String quoted() {
        skipBlanks();
        char quote = at < text.length() ? text.charAt(at) : ' ';
        if (quote != '`' && quote != '"' && (quote != '\'' || strictFor.isPresent())) {
            throw wrong("expected an argument in backticks or double quotes");
        }
        StringBuilder value = new StringBuilder();
        for (at++; at < text.length(); at++) {
            char next = text.charAt(at);
            if (next == quote) {
                at++;
                return value.toString();
            }
            if (next == '\\' && quote == '"' && at + 1 < text.length()) {
                value.append(escaped());
            } else {
                value.append(next);
            }
        }
        throw wrong("the " + (quote == '`' ? "backtick" : "double quote") + " is not closed");
    }

    /** Reads the escape at the backslash, and stops at its last character. */
    private String escaped() {
        Matcher escape = GoEscapes.ESCAPE.matcher(text).region(at, text.length());
        if (escape.lookingAt()) {
            at = escape.end() - 1;
            return GoEscapes.decoded(escape.group())
                    .or(() -> strictFor.map(_ -> escape.group()))
                    .orElseThrow(() -> wrong("expected the escape of a character"));
        }
        if (strictFor.isPresent()) {
            at++;
            throw wrong("backslashes in double quotes must be doubled: invalid Go escape");
        }
        return "\\" + text.charAt(++at);
    }

    private boolean takes(String sign) {
        skipBlanks();
        boolean found = text.startsWith(sign, at);
        at += found ? sign.length() : 0;
        return found;
    }

    private void require(String sign, String expected) {
        if (!takes(sign)) {
            throw wrong(expected);
        }
    }

    private void skipBlanks() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private RuleException wrong(String expected) {
        return new RuleException(expected + " at character " + (at + 1));
    }
}
