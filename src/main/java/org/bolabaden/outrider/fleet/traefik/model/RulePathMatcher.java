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
            case Rule.All all ->
                answers(all.parts(), host, path).min(Answer::compareTo).orElse(Answer.YES);
            case Rule.Any any ->
                answers(any.parts(), host, path).max(Answer::compareTo).orElse(Answer.NO);
            case Rule.Not not ->
                switch (answer(not.part(), host, path)) {
                    case YES -> Answer.NO;
                    case PERHAPS -> Answer.PERHAPS;
                    case NO -> Answer.YES;
                };
            case Rule.Matcher matcher -> RuleMatcherEvaluator.answer(matcher, host, path);
        };
    }

    private static Stream<Answer> answers(List<Rule> parts, String host, String path) {
        return parts.stream().map(part -> answer(part, host, path));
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
                .flatMap(wanted -> paths.stream().filter(path -> answer(rule, host, path) == wanted))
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
