package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Match;
import org.bolabaden.outrider.support.observe.Version;

/**
 * Tests whether a Traefik router's rule matches a health check, which is a GET without a query and without a client's
 * own headers. Pure.
 *
 * @param mayHaveSender tells whether the address range of a {@code ClientIP} may include the check's sender
 */
public record HealthCheckRuleMatcher(String host, String path, Predicate<String> mayHaveSender) {

    public Match match(Rule rule) {
        return switch (rule) {
            case Rule.All all ->
                matches(all.parts()).min(Comparator.naturalOrder()).orElse(Match.YES);
            case Rule.Any any ->
                matches(any.parts()).max(Comparator.naturalOrder()).orElse(Match.NO);
            case Rule.Not not ->
                switch (match(not.part())) {
                    case YES -> Match.NO;
                    case NO -> Match.YES;
                    case PERHAPS -> Match.PERHAPS;
                };
            case Rule.Matcher matcher ->
                switch (matcher.name()) {
                    case "method" -> matcher.argument().equalsIgnoreCase("GET") ? Match.YES : Match.NO;
                    case "query", "queryregexp" -> Match.NO;
                    case "header", "headerregexp" -> mayHaveHeader(matcher) ? Match.PERHAPS : Match.NO;
                    case "clientip" -> mayHaveSender.test(matcher.argument()) ? Match.PERHAPS : Match.NO;
                    default -> matcher.match(host, path.split("\\?", 2)[0]);
                };
        };
    }

    private Stream<Match> matches(List<Rule> parts) {
        return parts.stream().map(this::match);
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
