package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Rewrites a rule so that it takes the same requests without naming their hosts, and reads such a rule back. Pure.
 *
 * <p>Traefik gives a host the TLS options of the routers that name it in {@code Host}, and the default ones if two of
 * them differ. A router with {@code HostRegexp} has no part in that. The rule names a placeholder instead, in a
 * condition that is always true: without any {@code Host}, Traefik would warn, and give the router the connections of
 * {@code HostSNI(`*`)}.
 */
public final class HostToRegexpRewriter {
    private static final String DOMAIN = ".outrider.invalid";
    private static final String CONDITION = ") && (Host(`";
    // The other quoted values match too, so that nothing inside them is taken for a matcher.
    private static final String QUOTED = "`[^`]*+`|\"(?:[^\"\\\\]++|\\\\.)*+\"";
    private static final Pattern HOST =
            Pattern.compile("(?i)\\bHost\\s*\\(\\s*[`\"]([a-z0-9._-]+?)\\.?[`\"]\\s*\\)|" + QUOTED);
    // At a thousand names, a pattern for each host costs Traefik twice as much as one for fifty, by request and by
    // reload.
    private static final Pattern LONG_LIST =
            Pattern.compile("\\((Host\\(`[a-z0-9._-]++`\\)(?: \\|\\| Host\\(`[a-z0-9._-]++`\\)){9,}+)\\)|" + QUOTED);
    private static final Pattern PATTERN = Pattern.compile(
            "HostRegexp\\(`\\^(?:([a-z0-9_.\\[\\]-]+)|\\(\\?:([a-z0-9_.|\\[\\]-]+)\\))\\[\\.]\\?\\$`\\)");

    private HostToRegexpRewriter() {}

    /** Returns a host name that no client asks for. Routers with different TLS options need different labels. */
    public static String placeholder(String label) {
        return label + DOMAIN;
    }

    /** Returns the hosts that the rule names, in its order. */
    public static List<String> in(String rule) {
        return HOST.matcher(rule)
                .results()
                .flatMap(found -> host(found).stream())
                .distinct()
                .toList();
    }

    /** Returns the rule with patterns for its hosts. It is in the syntax of Traefik 3. */
    public static String write(String rule, String placeholder) {
        String joined = LONG_LIST
                .matcher(rule)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? found.group()
                                : "(" + pattern("(?:" + String.join("|", in(found.group(1))) + ")") + ")"));
        String patterns = HOST.matcher(joined)
                .replaceAll(found -> Matcher.quoteReplacement(
                        host(found).map(HostToRegexpRewriter::pattern).orElseGet(found::group)));
        return "(" + patterns + CONDITION + placeholder + "`) || !Host(`" + placeholder + "`))";
    }

    /**
     * Returns the rule with a final dot after each of its hosts, and with patterns for the hosts that it only leaves
     * out.
     *
     * <p>Traefik looks for conflicts by spelling, and gives a connection the TLS options of the longer spelling. So
     * such a router keeps its options, and another router of the host keeps its own. A Traefik that checks options by
     * router answers 421 for the latter if the two differ.
     */
    public static String withFinalDots(String rule) {
        Set<String> taken = Rule.readOrGuess(rule).hosts();
        return HOST.matcher(rule)
                .replaceAll(found -> Matcher.quoteReplacement(host(found)
                        .map(host -> taken.contains(host) ? dotted(host) : pattern(host))
                        .orElseGet(found::group)));
    }

    private static String dotted(String host) {
        return "Host(`" + host + ".`)";
    }

    /** Returns the matcher for that host alone, which must be in lower case. */
    public static String pattern(String host) {
        return "HostRegexp(`^" + host.replace(".", "[.]") + "[.]?$`)";
    }

    /** Returns the text without the patterns by which a rule leaves hosts out. */
    public static String withoutExceptions(String text) {
        return text.replaceAll("!HostRegexp\\(`[^`]*`\\)", "");
    }

    /** Returns true if a rule in that text is for the host, by name or by one of these patterns. */
    public static boolean hasRuleFor(String host, String text) {
        String spelt = host.replace(".", "[.]");
        return Stream.of(
                        HostPatterns.matcher(new ClaimedHost(host)).text(),
                        dotted(host),
                        pattern(host),
                        "(?:" + spelt + "|",
                        "|" + spelt + "|",
                        "|" + spelt + ")")
                .anyMatch(text::contains);
    }

    /** Undoes {@link #write}, and leaves any other rule as it is. */
    static String read(String rule) {
        int end = rule.startsWith("(") && rule.endsWith(DOMAIN + "`))") ? rule.lastIndexOf(CONDITION) : -1;
        return end < 0 ? rule : PATTERN.matcher(rule.substring(1, end)).replaceAll(HostToRegexpRewriter::named);
    }

    private static String named(MatchResult pattern) {
        String hosts = Objects.requireNonNullElse(pattern.group(1), pattern.group(2));
        return "Host(`" + hosts.replace("[.]", ".").replace("|", "`) || Host(`") + "`)";
    }

    private static Optional<String> host(MatchResult found) {
        return Optional.ofNullable(found.group(1)).map(host -> host.toLowerCase(Locale.ROOT));
    }
}
