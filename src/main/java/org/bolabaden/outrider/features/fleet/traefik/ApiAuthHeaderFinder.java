package org.bolabaden.outrider.features.fleet.traefik;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * Finds the key of Traefik's API. A router to the API can ask for a header in its rule, as the installer's does. Then
 * only programs that may read Traefik's files can read the API, which shows what these files hold. Pure.
 */
final class ApiAuthHeaderFinder {
    private static final String API = "api@internal";

    private ApiAuthHeaderFinder() {}

    /** Returns the headers that the routers to the API in the user's files ask for. */
    static Map<String, String> of(TraefikConfig files) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        files.http().routers().values().stream()
                .filter(router -> router.service().equals(API))
                // A router for a host name cannot take a request for an address, so its key stays where it is.
                .flatMap(router -> router.rule().filter(Rule::takesUnnamedHosts).stream())
                .flatMap(ApiAuthHeaderFinder::conditions)
                .filter(ApiAuthHeaderFinder::asksForHeader)
                .forEach(header -> headers.putIfAbsent(
                        header.arguments().getFirst(), header.arguments().getLast()));
        return headers;
    }

    private static Stream<Rule.Matcher> conditions(Rule rule) {
        return switch (rule) {
            case Rule.All all -> all.parts().stream().flatMap(ApiAuthHeaderFinder::conditions);
            case Rule.Matcher matcher -> Stream.of(matcher);
            case Rule.Any _, Rule.Not _ -> Stream.empty();
        };
    }

    private static boolean asksForHeader(Rule.Matcher matcher) {
        return matcher.name().equals("header")
                && matcher.arguments().size() == 2
                && matcher.arguments().getFirst().matches("[A-Za-z0-9_-]+")
                && matcher.arguments().getLast().matches("[ -~]+");
    }
}
