package org.bolabaden.outrider.features.frontdoor.checks;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * Makes the request with which a browser would follow a redirect, as long as that stays with the same application.
 * Pure.
 */
final class RedirectFollower {
    private static final String COOKIE = "Cookie";
    private static final int MAX_LENGTH = 4_000;

    private RedirectFollower() {}

    /** Returns empty for another host, port or router, and for a location that cannot be read. */
    static Optional<FrontDoorProbe> follow(FrontDoorProbe from, String location, List<String> setCookies) {
        return target(from, location)
                .filter(path -> isInScope(from, path))
                .map(path -> withCookies(from.at(path), setCookies));
    }

    private static Optional<String> target(FrontDoorProbe from, String location) {
        try {
            String start = from.clientsScheme() + "://" + from.host();
            URI to = location.startsWith("?")
                    ? new URI(start + from.path().split("\\?", 2)[0] + location)
                    : new URI(start + from.path()).resolve(new URI(location)).normalize();
            String path = Objects.requireNonNullElse(to.getRawPath(), "");
            String page = (path.isEmpty() ? "/" : path) + (to.getRawQuery() == null ? "" : "?" + to.getRawQuery());
            // An application that does not know of the proxy names http, from where the client is sent back.
            boolean sameScheme = from.clientsScheme().equalsIgnoreCase(to.getScheme())
                    || ("http".equalsIgnoreCase(to.getScheme()) && !page.equals(from.path()));
            boolean sameHost = String.valueOf(to.getRawAuthority())
                    .replaceFirst(":(80|443)$", "")
                    .equalsIgnoreCase(from.host());
            return sameScheme && sameHost && isSendable(page) ? Optional.of(page) : Optional.empty();
        } catch (URISyntaxException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isInScope(FrontDoorProbe from, String page) {
        return from.terms()
                .scope()
                .filter(rule -> Rule.readOrGuess(rule).match(from.host(), page.split("\\?", 2)[0]) == Rule.Match.YES)
                .isPresent();
    }

    private static FrontDoorProbe withCookies(FrontDoorProbe next, List<String> setCookies) {
        Map<String, String> byName = new TreeMap<>();
        Stream.concat(
                        Stream.of(next.headers().getOrDefault(COOKIE, "").split("; ", -1)),
                        setCookies.stream().map(line -> line.split(";", 2)[0].strip()))
                .filter(pair -> pair.indexOf('=') > 0)
                .forEach(pair -> byName.put(pair.substring(0, pair.indexOf('=')), pair));
        String all = String.join("; ", byName.values());
        return isSendable(all) ? next.withHeader(COOKIE, all) : next;
    }

    private static boolean isSendable(String text) {
        return text.length() <= MAX_LENGTH && text.matches("[ -~]+");
    }
}
