package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Match;

/** Tests whether a Traefik router's rule matches a host and a path, and finds an example path that it matches. */
final class RulePathMatcher {
    private static final String UNUSED_PATH = "/no-such-path-of-anybody";

    private RulePathMatcher() {}

    static Match match(Rule rule, String host, String path) {
        return switch (rule) {
            case Rule.All all -> joined(all.parts(), Match.YES, Match.NO, host, path);
            case Rule.Any any -> joined(any.parts(), Match.NO, Match.YES, host, path);
            case Rule.Not not ->
                switch (match(not.part(), host, path)) {
                    case YES -> Match.NO;
                    case PERHAPS -> Match.PERHAPS;
                    case NO -> Match.YES;
                };
            case Rule.Matcher matcher -> RuleMatcherEvaluator.match(matcher, host, path);
        };
    }

    /** Stops at the first part that decides, so that the other parts' patterns are not tried. */
    private static Match joined(List<Rule> parts, Match neutral, Match deciding, String host, String path) {
        Match whole = neutral;
        for (Rule part : parts) {
            Match match = match(part, host, path);
            if (match == deciding) {
                return deciding;
            }
            whole = match == neutral ? whole : match;
        }
        return whole;
    }

    /** Finds a path that the rule takes, preferring one that is certainly taken to one that is perhaps taken. */
    static Optional<String> example(Rule rule, String host) {
        List<String> paths = Stream.concat(
                        Stream.of("/", UNUSED_PATH),
                        rule.matchers()
                                .filter(RuleMatcherEvaluator::isOfPath)
                                .map(RulePathMatcher::candidate)
                                .filter(path -> path.startsWith("/")))
                .sorted(Comparator.comparing(path -> isExact(rule, host, path)))
                .toList();
        return Stream.of(Match.YES, Match.PERHAPS)
                .flatMap(expected -> paths.stream().filter(path -> match(rule, host, path) == expected))
                .findFirst();
    }

    static boolean isExact(Rule rule, String host, String path) {
        return match(rule, host, path) != Match.NO
                && (match(rule, host, path.replaceFirst("/$", "") + UNUSED_PATH) == Match.NO
                        || rule.matchers()
                                .anyMatch(matcher -> matcher.name().equals("path")
                                        && matcher.argument().equals(path)));
    }

    private static String candidate(Rule.Matcher matcher) {
        return matcher.pattern().isPresent() ? RegexSamplePathGenerator.of(matcher.argument()) : matcher.argument();
    }
}
