package org.bolabaden.outrider.features.outputs.traefik;

import java.util.List;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * Recognises a catch-all of the user's by the requests that its rule takes, since there are many ways to write one.
 * Pure.
 */
final class CatchAllRouterDetector {
    private static final List<String> HOSTS = List.of("no-such-host.invalid", "nosuchhost.example.com");
    private static final List<String> PATHS = List.of("/", "/no-such/path.html");
    private static final List<String> EVERY_CLIENT = List.of("0.0.0.0/0", "::/0");

    private CatchAllRouterDetector() {}

    /**
     * Returns true if the rule is a catch-all, judged by whether it matches sample requests for a made-up host.
     *
     * @param last whether its router is meant to come last; then it is enough that it takes all hosts of a pattern,
     *     such as a domain's
     */
    static boolean isOne(Rule rule, boolean last) {
        return rule.takesUnnamedHosts()
                && HOSTS.stream().anyMatch(host -> PATHS.stream().allMatch(path -> takes(rule, host, path, last)));
    }

    private static boolean takes(Rule rule, String host, String path, boolean anyPattern) {
        return switch (rule) {
            case Rule.All all -> all.parts().stream().allMatch(part -> takes(part, host, path, anyPattern));
            case Rule.Any any -> any.parts().stream().anyMatch(part -> takes(part, host, path, anyPattern));
            case Rule.Not not -> not.match(host, path) == Rule.Match.YES;
            case Rule.Matcher matcher ->
                switch (matcher.name()) {
                    case "clientip" -> EVERY_CLIENT.contains(matcher.argument());
                    case "host", "hostregexp" ->
                        (anyPattern && matcher.takesUnnamedHosts()) || matcher.match(host, path) == Rule.Match.YES;
                    default -> matcher.match(host, path) == Rule.Match.YES;
                };
        };
    }
}
