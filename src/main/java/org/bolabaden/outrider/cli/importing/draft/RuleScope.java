package org.bolabaden.outrider.cli.importing.draft;

import java.util.List;
import java.util.Locale;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * The hosts and paths of a router's rule, in the form in which services.yaml has them.
 *
 * @param hosts names and patterns, at least one; a star for all hosts
 * @param paths each path with everything below it; none for all paths
 */
public record RuleScope(List<String> hosts, List<String> paths) {
    private static final String EVERY = "*";
    private static final int MAX_PLACES = 1_000;

    private record Place(String host, String path) {}

    /**
     * Reads a rule, in the syntax of Traefik 2 or 3. Pure.
     *
     * @throws IllegalArgumentException when the rule asks for more than hosts and paths; the message says why
     */
    public static RuleScope of(String text) {
        List<Place> places = places(Rule.asWritten(text)).stream().distinct().toList();
        List<String> hosts = places.stream().map(Place::host).distinct().toList();
        List<String> paths = places.stream().map(Place::path).distinct().toList();
        if (places.size() != hosts.size() * paths.size()) {
            throw new IllegalArgumentException(
                    "it has different paths for different hosts; write one service per host");
        }
        return new RuleScope(hosts, paths.contains("") ? List.of() : paths);
    }

    private static List<Place> places(Rule rule) {
        return switch (rule) {
            case Rule.Any any ->
                any.parts().stream().flatMap(part -> places(part).stream()).toList();
            case Rule.All all ->
                all.parts().stream()
                        .map(RuleScope::places)
                        .reduce(RuleScope::both)
                        .orElseThrow();
            case Rule.Not not ->
                throw new IllegalArgumentException("it excludes some requests with '!', which services.yaml"
                        + " cannot express; write a separate service for the excluded hosts or paths");

            case Rule.Matcher one ->
                one.arguments().stream()
                        .map(argument -> place(one.name(), argument))
                        .toList();
        };
    }

    private static List<Place> both(List<Place> some, List<Place> others) {
        if ((long) some.size() * others.size() > MAX_PLACES) {
            throw new IllegalArgumentException("it has more than " + MAX_PLACES + " hosts and paths");
        }
        return some.stream()
                .flatMap(one -> others.stream()
                        .map(other -> new Place(either(one.host, other.host, EVERY), either(one.path, other.path, ""))))
                .toList();
    }

    private static String either(String one, String other, String all) {
        if (!one.equals(all) && !other.equals(all)) {
            throw new IllegalArgumentException("it requires two different hosts or paths in one request");
        }
        return one.equals(all) ? other : one;
    }

    private static Place place(String matcher, String argument) {
        return switch (matcher) {
            case "host", "hostheader", "hostsni" -> new Place(host(argument), "");
            case "hostregexp", "hostsniregexp" ->
                new Place(
                        host(argument.replaceAll("^\\^|\\$$", "")
                                .replace("[.]", "\\.")
                                .replaceAll(
                                        "\\{\\w+(:[^{}]*)?}|\\(?((?<!\\\\)\\.|\\[[^\\]]{1,99}]|\\\\w)[+*]\\)?", EVERY)
                                .replace("\\.", ".")),
                        "");
            case "pathprefix" -> new Place(EVERY, argument.replaceFirst("/$", ""));
            default ->
                throw new IllegalArgumentException(
                        "it matches on " + matcher + ", but services.yaml matches only hosts and path prefixes");
        };
    }

    private static String host(String text) {
        return HostPattern.parse(text.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new IllegalArgumentException(
                        "its host is neither a host name nor a pattern that a * wildcard can express"));
    }
}
