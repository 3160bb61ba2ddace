package org.bolabaden.outrider.traefik;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads a router's rule as strictly as Traefik 3 does. A rule that Traefik cannot read takes its router out, not the file. */
public final class RuleParser extends RuleGrammar {
    private static final Set<Integer> ONE = Set.of(1);
    private static final Set<Integer> TWO = Set.of(2);
    private static final Set<Integer> ONE_OR_TWO = Set.of(1, 2);

    /** The matchers of HTTP routers and how many arguments they take. */
    static final Map<String, Set<Integer>> HTTP = Map.ofEntries(
            Map.entry("Host", ONE),
            Map.entry("HostRegexp", ONE),
            Map.entry("Path", ONE),
            Map.entry("PathPrefix", ONE),
            Map.entry("PathRegexp", ONE),
            Map.entry("Method", ONE),
            Map.entry("ClientIP", ONE),
            Map.entry("Header", TWO),
            Map.entry("HeaderRegexp", TWO),
            Map.entry("Query", ONE_OR_TWO),
            Map.entry("QueryRegexp", ONE_OR_TWO));

    /** Those of TCP routers. */
    static final Map<String, Set<Integer>> TCP =
            Map.of("HostSNI", ONE, "HostSNIRegexp", ONE, "ClientIP", ONE, "ALPN", ONE);

    private static final String ESCAPES = "abfnrtv\\\"xuU01234567";

    private final Map<String, Set<Integer>> matchers;

    private RuleParser(String rule, Map<String, Set<Integer>> matchers) {
        super(rule);
        this.matchers = matchers;
    }

    /**
     * Reads it to its end.
     *
     * @throws RuleGrammar.RuleException for what Traefik would not take
     */
    static void check(String rule, Map<String, Set<Integer>> matchers) {
        var _ = new RuleParser(rule, matchers).whole();
    }

    /** Whether Traefik takes it for an HTTP router. */
    public static boolean isRule(String text) {
        try {
            check(text, HTTP);
            return true;
        } catch (RuleException wrong) {
            return false;
        }
    }

    @Override
    RouteRule matcher() {
        String name = name();
        String known = matchers.containsKey(name)
                ? name
                : matchers.keySet().stream()
                        .filter(matcher -> spellings(matcher).contains(name))
                        .findFirst()
                        .orElseThrow(() -> unknown(name));
        require("(", "expected ( after " + name);
        List<String> arguments = arguments();
        Set<Integer> counts = matchers.getOrDefault(known, Set.of());
        if (!counts.contains(arguments.size())) {
            throw new RuleException(name + " takes " + (counts.contains(1) ? "one argument" : "two arguments")
                    + ", not " + arguments.size());
        }
        judge(known, arguments);
        return RouteRuleReader.matcher(known.toLowerCase(Locale.ROOT), arguments);
    }

    private RuleException unknown(String name) {
        return name.isEmpty()
                ? wrong("expected a matcher such as Host(`example.org`)")
                : new RuleException("unknown matcher '" + name + "', expected one of "
                        + String.join(", ", new TreeSet<>(matchers.keySet())));
    }

    /** Traefik takes no other mixture of cases. */
    private static List<String> spellings(String matcher) {
        String lower = matcher.toLowerCase(Locale.ROOT);
        String title = matcher.substring(0, 1) + lower.substring(1);
        return List.of(matcher, lower, title, matcher.toUpperCase(Locale.ROOT));
    }

    /** A Go string: in backticks as it stands, in double quotes with escapes. */
    @Override
    String quoted() {
        blanks();
        char quote = at < rule.length() ? rule.charAt(at) : ' ';
        if (quote != '`' && quote != '"') {
            throw wrong("expected an argument in backticks or double quotes");
        }
        StringBuilder text = new StringBuilder();
        for (at++; at < rule.length(); at++) {
            char c = rule.charAt(at);
            if (c == quote) {
                at++;
                return text.toString();
            }
            if (c == '\\' && quote == '"' && at + 1 < rule.length()) {
                at++;
                if (ESCAPES.indexOf(rule.charAt(at)) < 0) {
                    throw wrong("in double quotes a backslash is doubled: not an escape of Go");
                }
            }
            text.append(rule.charAt(at));
        }
        throw wrong("the " + (quote == '`' ? "backtick" : "double quote") + " is not closed");
    }

    private static void judge(String matcher, List<String> arguments) {
        if (arguments.stream().anyMatch(String::isEmpty)) {
            throw new RuleException(matcher + " has an empty argument");
        }
        String last = arguments.getLast();
        if (matcher.endsWith("Regexp")) {
            String fault = GoRegex.fault(last).orElse("");
            if (!fault.isEmpty()) {
                throw new RuleException("the regular expression of " + matcher + " is wrong: " + fault);
            }
        } else if (matcher.startsWith("Path") && !last.startsWith("/")) {
            throw new RuleException(matcher + " is '" + last + "', expected a path that begins with /");
        } else if (matcher.equals("Host") && last.chars().anyMatch(c -> c > 0x7f)) {
            throw new RuleException("Host is '" + last + "', expected ASCII (punycode for other names)");
        }
    }
}
