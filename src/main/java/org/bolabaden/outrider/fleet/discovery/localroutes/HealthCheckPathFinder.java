package org.bolabaden.outrider.fleet.discovery.localroutes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.HealthCheckLabels;
import org.bolabaden.outrider.fleet.traefik.model.Rule;

/** Finds the path at which a check reaches a route. A check is a GET without a query, and without the headers that rules ask for. Pure. */
final class HealthCheckPathFinder {
    private HealthCheckPathFinder() {}

    /**
     * Returns the path for the route's check; empty if a check might miss the route, and so take its container for
     * absent, or if the container's label forbids requests.
     */
    static Optional<String> of(Rule rule, String host, HealthCheckLabels labels, String router) {
        return Stream.of(labels.path(router), rule.examplePath(host))
                .flatMap(Optional::stream)
                .filter(path -> !labels.isOff(router) && answer(rule, host, path.split("\\?", 2)[0]) == Rule.Answer.YES)
                .findFirst();
    }

    private static Rule.Answer answer(Rule rule, String host, String path) {
        return switch (rule) {
            case Rule.All all ->
                answers(all.parts(), host, path).min(Comparator.naturalOrder()).orElse(Rule.Answer.YES);
            case Rule.Any any ->
                answers(any.parts(), host, path).max(Comparator.naturalOrder()).orElse(Rule.Answer.NO);
            case Rule.Not not ->
                switch (answer(not.part(), host, path)) {
                    case YES -> Rule.Answer.NO;
                    case NO -> Rule.Answer.YES;
                    case PERHAPS -> Rule.Answer.PERHAPS;
                };
            case Rule.Matcher matcher ->
                switch (matcher.name()) {
                    case "method" -> matcher.argument().equalsIgnoreCase("GET") ? Rule.Answer.YES : Rule.Answer.NO;
                    case "header", "query", "queryregexp" -> Rule.Answer.NO;
                    default -> matcher.answer(host, path);
                };
        };
    }

    private static Stream<Rule.Answer> answers(List<Rule> parts, String host, String path) {
        return parts.stream().map(part -> answer(part, host, path));
    }
}
