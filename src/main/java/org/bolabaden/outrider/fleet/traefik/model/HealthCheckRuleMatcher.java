package org.bolabaden.outrider.fleet.traefik.model;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.traefik.model.Rule.Answer;
import org.bolabaden.outrider.support.observe.Version;

/**
 * Tests whether a Traefik router's rule matches a health check, which is a GET without a query and without a client's
 * own headers. Pure.
 *
 * @param mayHaveSender tells whether the address range of a {@code ClientIP} may include the check's sender
 */
public record HealthCheckRuleMatcher(String host, String path, Predicate<String> mayHaveSender) {

    public Answer answer(Rule rule) {
        return switch (rule) {
            case Rule.All all ->
                answers(all.parts()).min(Comparator.naturalOrder()).orElse(Answer.YES);
            case Rule.Any any ->
                answers(any.parts()).max(Comparator.naturalOrder()).orElse(Answer.NO);
            case Rule.Not not ->
                switch (answer(not.part())) {
                    case YES -> Answer.NO;
                    case NO -> Answer.YES;
                    case PERHAPS -> Answer.PERHAPS;
                };
            case Rule.Matcher matcher ->
                switch (matcher.name()) {
                    case "method" -> matcher.argument().equalsIgnoreCase("GET") ? Answer.YES : Answer.NO;
                    case "query", "queryregexp" -> Answer.NO;
                    case "header", "headerregexp" -> mayHaveHeader(matcher) ? Answer.PERHAPS : Answer.NO;
                    case "clientip" -> mayHaveSender.test(matcher.argument()) ? Answer.PERHAPS : Answer.NO;
                    default -> matcher.answer(host, path.split("\\?", 2)[0]);
                };
        };
    }

    private Stream<Answer> answers(List<Rule> parts) {
        return parts.stream().map(this::answer);
    }

    /** An entry point adds the forwarded headers before it chooses a router. */
    private static boolean mayHaveHeader(Rule.Matcher matcher) {
        String header = matcher.argument().toLowerCase(Locale.ROOT);
        if (header.equals("user-agent") && matcher.name().equals("headerregexp")) {
            return RuleMatcherEvaluator.compile(matcher.arguments().getLast())
                    .map(pattern -> pattern.isFoundIn(Version.userAgent()))
                    .orElse(true);
        }
        return header.startsWith("x-forwarded-") || header.equals("x-real-ip");
    }
}
