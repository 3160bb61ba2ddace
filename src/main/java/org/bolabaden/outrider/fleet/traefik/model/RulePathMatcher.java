package org.bolabaden.outrider.fleet.traefik.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.traefik.model.Rule.Answer;

/** Tests whether a Traefik router's rule matches a host and a path, and finds an example path that it matches. */
final class RulePathMatcher {
    private static final String UNUSED_PATH = "/no-such-path-of-anybody";

    private RulePathMatcher() {}

    static Answer answer(Rule rule, String host, String path) {
        return switch (rule) {
            case Rule.All all -> joined(all.parts(), Answer.YES, Answer.NO, host, path);
            case Rule.Any any -> joined(any.parts(), Answer.NO, Answer.YES, host, path);
            case Rule.Not not ->
                switch (answer(not.part(), host, path)) {
                    case YES -> Answer.NO;
                    case PERHAPS -> Answer.PERHAPS;
                    case NO -> Answer.YES;
                };
            case Rule.Matcher matcher -> RuleMatcherEvaluator.answer(matcher, host, path);
        };
    }

    /** Stops at the first part that decides, so that the other parts' patterns are not tried. */
    private static Answer joined(List<Rule> parts, Answer neutral, Answer deciding, String host, String path) {
        Answer whole = neutral;
        for (Rule part : parts) {
            Answer response = answer(part, host, path);
            if (response == deciding) {
                return deciding;
            }
            whole = response == neutral ? whole : response;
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
        return Stream.of(Answer.YES, Answer.PERHAPS)
                .flatMap(desired -> paths.stream().filter(path -> answer(rule, host, path) == desired))
                .findFirst();
    }

    static boolean isExact(Rule rule, String host, String path) {
        return answer(rule, host, path) != Answer.NO
                && (answer(rule, host, path.replaceFirst("/$", "") + UNUSED_PATH) == Answer.NO
                        || rule.matchers()
                                .anyMatch(matcher -> matcher.name().equals("path")
                                        && matcher.argument().equals(path)));
    }

    private static String candidate(Rule.Matcher matcher) {
        return matcher.pattern().isPresent() ? RegexSamplePathGenerator.of(matcher.argument()) : matcher.argument();
    }
}
