package org.bolabaden.outrider.features.fleet.traefik.model;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.ValueDeduplicator;

/**
 * A router's rule: matchers that are joined and negated. The matching methods expect the syntax of Traefik 3, which
 * {@link #read} returns, and host names in lower case.
 */
public sealed interface Rule {
    /** The syntax that a rule is written in. */
    enum Syntax {
        V2,
        V3,
        /** The syntax is unknown, so a matcher that looks like one of Traefik 2 is translated. */
        EITHER
    }

    /** Whether a rule takes a request. */
    enum Match {
        NO,
        /** The result depends on more than the request's host and path. */
        PERHAPS,
        YES
    }

    /** A rule that matches if all its parts match. */
    record All(List<Rule> parts) implements Rule {}

    /** A rule that matches if any of its parts matches. */
    record Any(List<Rule> parts) implements Rule {}

    /** A rule that matches if its part does not. */
    record Not(Rule part) implements Rule {}

    /**
     * One test of a request.
     *
     * @param name in lower case
     * @param arguments without quotes, at least one
     * @param pattern the compiled argument of a matcher of hosts or paths; empty if it is no valid regular expression
     */
    record Matcher(String name, List<String> arguments, Optional<CachedRuleRegex> pattern) implements Rule {
        // Outrider's own rules repeat the same matchers for each host name of the fleet.
        private static final ValueDeduplicator<String> NAMES = new ValueDeduplicator<>();
        private static final ValueDeduplicator<Matcher> MATCHERS = new ValueDeduplicator<>();

        public static Matcher of(String name, List<String> arguments) {
            return MATCHERS.of(new Matcher(
                    NAMES.of(name), List.copyOf(arguments), RuleMatcherEvaluator.compile(name, arguments.getFirst())));
        }

        public String argument() {
            return arguments.getFirst();
        }
    }

    /**
     * Parses leniently and translates nothing: unknown matchers and any number of arguments are accepted.
     *
     * @throws RuleException if the text is no rule
     */
    static Rule asWritten(String text) {
        return RuleParser.lenient(text);
    }

    /**
     * Parses leniently and translates into the syntax of Traefik 3. A rule with {@link HostToRegexpRewriter} gets its
     * hosts back.
     *
     * @throws RuleException if the text is no rule, or cannot be translated
     */
    static Rule read(String text, Syntax syntax) {
        return new V2RuleTranslator(syntax).of(asWritten(HostToRegexpRewriter.read(text)));
    }

    /**
     * Reads a rule that may protect a host. If it is unreadable, it takes some requests of every host name in its text.
     */
    static Rule readOrGuess(String text) {
        try {
            return read(text, Syntax.EITHER);
        } catch (RuleException unreadable) {
            return RuleParser.guess(text);
        }
    }

    /** Returns why Traefik 3 would refuse the rule, or empty if it accepts it. */
    static Optional<String> fault(String text, Protocol protocol) {
        try {
            var _ = RuleParser.strict(text, protocol);
            return Optional.empty();
        } catch (RuleException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /** Returns the length of a rule as Traefik counts it for a router's default priority: in bytes. */
    static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** The rule in Traefik's syntax. */
    default String text() {
        return RulePrinter.print(this);
    }

    /** All matchers, from left to right. */
    default Stream<Matcher> matchers() {
        return switch (this) {
            case All all -> all.parts().stream().flatMap(Rule::matchers);
            case Any any -> any.parts().stream().flatMap(Rule::matchers);
            case Not not -> not.part().matchers();
            case Matcher matcher -> Stream.of(matcher);
        };
    }

    /** The hosts that the rule names and may take requests for, sorted. A wildcard is not a named host. */
    default Set<String> hosts() {
        return matchers()
                .flatMap(matcher -> RuleMatcherEvaluator.namedHost(matcher).stream())
                .filter(this::mayTake)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Which of the host's requests the rule takes. */
    default RuleHostCoverage reach(String host) {
        return switch (this) {
            case All all -> RuleHostCoverage.ofAll(all.parts(), host);
            case Any any -> RuleHostCoverage.ofAny(any.parts(), host);
            case Not not -> not.part().reach(host).not();
            case Matcher matcher -> RuleMatcherEvaluator.reach(matcher, host);
        };
    }

    /** Returns true if the rule may take a request for the host. */
    default boolean mayTake(String host) {
        return reach(host) != RuleHostCoverage.NOTHING;
    }

    /**
     * Returns which requests the rule matches for a host that it does not name. A catch-all, or a rule about paths
     * alone, matches at least some.
     */
    default RuleHostCoverage reachOfAnyHost() {
        return reach("no-such-host.invalid");
    }

    /**
     * Returns true if the rule may take a host that is not among {@link #hosts()}, by a wildcard, a pattern or a
     * negation.
     */
    default boolean takesUnnamedHosts() {
        return switch (this) {
            case All all -> all.parts().stream().allMatch(Rule::takesUnnamedHosts);
            case Any any -> any.parts().stream().anyMatch(Rule::takesUnnamedHosts);
            case Not not -> true;
            case Matcher matcher -> RuleMatcherEvaluator.namedHost(matcher).isEmpty();
        };
    }

    /** Whether the rule takes a request for that host and path. */
    default Match match(String host, String path) {
        return RulePathMatcher.match(this, host, path);
    }

    /** Returns true if the rule singles out that path, and takes nothing below it. A request for it may start a job. */
    default boolean isExactPath(String host, String path) {
        return RulePathMatcher.isExact(this, host, path);
    }

    /** A path at which the rule takes the host's requests; empty if none was found. */
    default Optional<String> examplePath(String host) {
        return RulePathMatcher.example(this, host);
    }

    /**
     * Returns this HTTP rule narrowed to one host: it matches the same requests for that host, and none for others. The
     * host must be one that this rule {@linkplain #mayTake may match}.
     */
    default Rule restrictedTo(String host) {
        return new RuleForHostNameSimplifier(host).of(this);
    }

    /** Returns true if the rule looks at the client's address. */
    default boolean usesClientIp() {
        return matchers().anyMatch(matcher -> matcher.name().equals("clientip"));
    }
}
