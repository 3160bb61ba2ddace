package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.function.Function;

/**
 * Rewrites a rule for one host: {@code (Host(`a.org`) || Host(`b.org`)) && Path(`/x`)} becomes {@code Host(`a.org`) &&
 * Path(`/x`)} for {@code a.org}. Labels that say the same in different words then give the same text, and a pattern
 * beside a name takes no other host.
 */
record RuleForHostNameSimplifier(String host) {
    private static final Rule ALWAYS = new Rule.All(List.of());
    private static final Rule NEVER = new Rule.Any(List.of());

    Rule of(Rule rule) {
        Rule name = Rule.Matcher.of("host", List.of(host));
        Rule rest = remainder(rule);
        return rest.equals(ALWAYS) ? name : new Rule.All(List.of(name, rest));
    }

    /** Returns the conditions of the rule that remain once the request's host is known. */
    private Rule remainder(Rule rule) {
        return switch (rule.reach(host)) {
            case ALL -> ALWAYS;
            case NOTHING -> NEVER;
            case PATHS, SOME ->
                switch (rule) {
                    case Rule.All all -> joined(all.parts(), ALWAYS, Rule.All::new);
                    case Rule.Any any -> joined(any.parts(), NEVER, Rule.Any::new);
                    case Rule.Not not -> new Rule.Not(remainder(not.part()));
                    case Rule.Matcher matcher -> matcher;
                };
        };
    }

    private Rule joined(List<Rule> parts, Rule neutral, Function<List<Rule>, Rule> join) {
        List<Rule> left = parts.stream()
                .map(this::remainder)
                .filter(part -> !part.equals(neutral))
                .toList();
        return left.size() == 1 ? left.getFirst() : join.apply(left);
    }
}
