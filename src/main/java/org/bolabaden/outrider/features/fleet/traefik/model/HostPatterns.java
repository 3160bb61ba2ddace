package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/** Finds the patterns of hosts in a rule, and narrows a rule to one of them. Pure. */
public final class HostPatterns {

    private static final Rule ALWAYS = new Rule.All(List.of());
    private static final Rule NEVER = new Rule.Any(List.of());

    private HostPatterns() {}

    /** Returns the patterns below which the rule takes names, sorted. A catch-all has none. */
    public static List<ClaimedHost> in(Rule rule) {
        List<ClaimedHost> found = domains(rule)
                .map(HostPatternDomainSuffix::pattern)
                .distinct()
                .sorted()
                .toList();
        return found.isEmpty() || rule.reachOfAnyHost() != RuleHostCoverage.NOTHING
                ? List.of()
                : found.stream()
                        .filter(pattern -> example(rule, pattern).isPresent())
                        .toList();
    }

    /**
     * Returns the domains of those patterns that the rule takes as names too, as {@code ^(.+\.)?example\.org$} does.
     */
    public static Stream<String> apexes(Rule rule, List<ClaimedHost> patterns) {
        return patterns.stream().map(ClaimedHost::domain).filter(rule::mayTake);
    }

    /** Returns a name of that host for which the rule may take a request. */
    public static Optional<String> example(Rule rule, ClaimedHost host) {
        return Stream.concat(Stream.of(host.sample()), domains(rule).flatMap(one -> one.names().stream()))
                .filter(name -> host.covers(name) && rule.mayTake(name))
                .findFirst();
    }

    private static Stream<HostPatternDomainSuffix> domains(Rule rule) {
        return switch (rule) {
            case Rule.All all -> all.parts().stream().flatMap(HostPatterns::domains);
            case Rule.Any any -> any.parts().stream().flatMap(HostPatterns::domains);
            case Rule.Not _ -> Stream.empty();
            case Rule.Matcher matcher -> HostPatternDomainSuffix.of(matcher).stream();
        };
    }

    /** Returns the matcher for that name, or for all names below that pattern. */
    public static Rule matcher(ClaimedHost host) {
        return host.isPattern() ? regex(".+", host) : Rule.Matcher.of("host", List.of(host.text()));
    }

    private static Rule regex(String start, ClaimedHost below) {
        return regex(start + "[.]" + below.domain().replace(".", "[.]"));
    }

    private static Rule regex(String name) {
        return Rule.Matcher.of("hostregexp", List.of("^" + name + "[.]?$"));
    }

    /** Returns a rule that takes the same requests for that host, and none for others; empty if there are none. */
    public static Optional<Rule> restricted(Rule rule, ClaimedHost host) {
        if (!host.isPattern()) {
            return Optional.of(rule).filter(one -> one.mayTake(host.text())).map(one -> one.restrictedTo(host.text()));
        }
        return within(rule, host)
                .map(rest -> rest.equals(ALWAYS) ? matcher(host) : new Rule.All(List.of(matcher(host), rest)));
    }

    /** Returns true if the rule has the form that {@link #restricted} returns. */
    public static boolean isRestricted(Rule rule, ClaimedHost host) {
        return matcher(host).equals(rule instanceof Rule.All all ? all.parts().getFirst() : rule);
    }

    /**
     * Returns what the rule asks of the requests below a pattern; empty if it takes none. The result has no
     * {@code Host}, which would bear on that host's TLS, and whose wildcard an older Traefik does not know.
     */
    public static Optional<Rule> within(Rule rule, ClaimedHost pattern) {
        return Optional.of(remainder(rule, pattern)).filter(rest -> !rest.equals(NEVER));
    }

    private static Rule remainder(Rule rule, ClaimedHost pattern) {
        return switch (rule) {
            case Rule.All all -> joined(all.parts(), pattern, ALWAYS, NEVER, Rule.All::new);
            case Rule.Any any -> joined(any.parts(), pattern, NEVER, ALWAYS, Rule.Any::new);
            case Rule.Not not -> negated(remainder(not.part(), pattern));
            case Rule.Matcher matcher -> ofMatcher(matcher, pattern);
        };
    }

    private static Rule negated(Rule rule) {
        return rule.equals(NEVER) ? ALWAYS : rule.equals(ALWAYS) ? NEVER : new Rule.Not(rule);
    }

    private static Rule joined(
            List<Rule> parts, ClaimedHost pattern, Rule neutral, Rule deciding, Function<List<Rule>, Rule> join) {
        List<Rule> left = parts.stream()
                .map(part -> remainder(part, pattern))
                .filter(part -> !part.equals(neutral))
                .toList();
        if (left.contains(deciding)) {
            return deciding;
        }
        return left.size() == 1 ? left.getFirst() : join.apply(left);
    }

    private static Rule ofMatcher(Rule.Matcher matcher, ClaimedHost pattern) {
        Optional<String> named = RuleMatcherEvaluator.namedHost(matcher);
        if (named.isPresent()) {
            return pattern.covers(named.get()) && HostName.isValid(named.get())
                    ? regex(named.get().replace(".", "[.]"))
                    : NEVER;
        }
        if (matcher.name().equals("host") && RuleMatcherEvaluator.isOfAnyDepth(matcher)) {
            return ofAnyDepth(
                    new ClaimedHost(
                            RuleMatcherEvaluator.canonical(matcher.argument().substring(1))),
                    pattern);
        }
        Optional<ClaimedHost> own = HostPatternDomainSuffix.of(matcher).map(HostPatternDomainSuffix::pattern);
        if (matcher.name().equals("host")) {
            return own.filter(one -> pattern.covers(one.text()))
                    .map(one -> regex("[^.]+", one))
                    .orElse(NEVER);
        }
        boolean apart = own.filter(one -> !pattern.covers(one.text()) && !one.covers(pattern.text()))
                .isPresent();
        return apart ? NEVER : matcher;
    }

    private static Rule ofAnyDepth(ClaimedHost own, ClaimedHost pattern) {
        if (own.covers(pattern.text())) {
            return ALWAYS;
        }
        return own.isFull() && pattern.covers(own.text()) ? matcher(own) : NEVER;
    }

    /** Returns true if the rule takes names by a double wildcard, such as {@code Host(`**.example.org`)}. */
    public static boolean hasDoubleWildcard(Rule rule) {
        return rule.matchers().anyMatch(RuleMatcherEvaluator::isOfAnyDepth);
    }

    /** Returns true if the rule takes names by a wildcard in {@code Host}. */
    public static boolean hasWildcard(Rule rule) {
        return rule.matchers()
                .anyMatch(one -> one.name().equals("host") && one.argument().startsWith("*"));
    }

    /**
     * Returns true if a restricted rule asks for nothing but its host, and takes the usual names if that is a pattern.
     */
    public static boolean takesAll(Rule rule, ClaimedHost host) {
        return host.isPattern()
                ? rule.matchers().allMatch(RuleMatcherEvaluator::isOfHost) && rule.mayTake(host.sample())
                : rule.equals(matcher(host));
    }
}
