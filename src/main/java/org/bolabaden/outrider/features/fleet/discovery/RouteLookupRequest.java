package org.bolabaden.outrider.features.fleet.discovery;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Match;

/**
 * A request that an operator asks about. It is taken for a GET without any of the headers that rules ask for. Pure.
 *
 * @param schemes the scheme that the operator wrote, or else HTTPS and then HTTP
 * @param query its parameters, each as {@code key=value}
 */
record RouteLookupRequest(List<EntryPointScheme> schemes, String host, String path, List<String> query) {
    private static final Pattern ENCODED_LETTERS = Pattern.compile("(?:%[89a-fA-F]\\p{XDigit})++");

    /** Parses a request such as {@code example.org/api?view=raw}, with or without a scheme and a port. */
    static RouteLookupRequest of(String text) {
        List<EntryPointScheme> written = Stream.of(EntryPointScheme.values())
                .filter(scheme -> text.startsWith(scheme.word() + "://"))
                .toList();
        String[] parts =
                text.replaceFirst("^https?://", "").replaceFirst("#.*", "").split("[?]", 2);
        String host = parts[0].replaceFirst("/.*", "");
        return new RouteLookupRequest(
                written.isEmpty() ? List.of(EntryPointScheme.HTTPS, EntryPointScheme.HTTP) : written,
                host.replaceFirst("[.]?(:\\d+)?$", "").toLowerCase(Locale.ROOT),
                parts[0].equals(host) ? "/" : decoded(parts[0].substring(host.length())),
                parts.length == 1 ? List.of() : List.of(decoded(parts[1]).split("&", -1)));
    }

    /** A browser's address has letters beyond ASCII percent-encoded, and Traefik decodes them before it routes. */
    private static String decoded(String text) {
        return ENCODED_LETTERS.matcher(text).replaceAll(run -> URLDecoder.decode(run.group(), StandardCharsets.UTF_8));
    }

    /** Returns whether the rule takes this request. A condition on the client's address gives {@code PERHAPS}. */
    Match by(Rule rule) {
        return switch (rule) {
            case Rule.All all ->
                all.parts().stream()
                        .map(this::by)
                        .min(Comparator.naturalOrder())
                        .orElse(Match.YES);
            case Rule.Any any ->
                any.parts().stream()
                        .map(this::by)
                        .max(Comparator.naturalOrder())
                        .orElse(Match.NO);
            case Rule.Not not ->
                switch (by(not.part())) {
                    case YES -> Match.NO;
                    case NO -> Match.YES;
                    case PERHAPS -> Match.PERHAPS;
                };
            case Rule.Matcher matcher ->
                switch (matcher.name()) {
                    case "method" -> of(matcher.argument().equalsIgnoreCase("GET"));
                    case "header", "headerregexp" -> Match.NO;
                    case "query" -> of(query.contains(String.join("=", matcher.arguments())));
                    case "queryregexp" -> query.isEmpty() ? Match.NO : Match.PERHAPS;
                    default -> matcher.match(host, path);
                };
        };
    }

    private static Match of(boolean taken) {
        return taken ? Match.YES : Match.NO;
    }
}
