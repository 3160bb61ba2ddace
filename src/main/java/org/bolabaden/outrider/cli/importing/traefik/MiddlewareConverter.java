package org.bolabaden.outrider.cli.importing.traefik;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Converts Traefik's middlewares into keys of services.yaml. If a middleware cannot be converted and may keep clients
 * out, the imported service refuses all clients.
 */
final class MiddlewareConverter {
    // The Traefik middleware types that the import can safely drop, since none of them keeps clients out.
    private static final Set<String> HARMLESS = Set.of("errors", "contenttype", "grpcweb", "circuitbreaker");
    // The keys of services.yaml that refuse or redirect requests, in the order in which Traefik and HAProxy apply them.
    private static final List<String> ACCESS_KEYS =
            List.of("allow", "rate_limit", "redirects", "basic_auth", "forward_auth", "max_body");
    private static final Pattern MOVED_HOST =
            Pattern.compile("\\^?https\\??://([a-z0-9.-]+)/\\(\\.\\*\\)\\$? (https?://[^$ ]+)/\\$\\{?1}?");

    private final AuthMiddlewareConverter auth;
    private final ImportedServiceDraft draft;

    MiddlewareConverter(MergedTraefikSources sources, ImportedServiceDraft draft) {
        this.auth = new AuthMiddlewareConverter(sources, draft);
        this.draft = draft;
    }

    /** Returns true if the middleware redirects plain HTTP to port 443, and lets HTTPS pass. */
    static boolean sendsToHttps(Middleware middleware) {
        return middleware.type().equals("redirectscheme")
                && middleware.settings().at("scheme").text().equals("https")
                && middleware.settings().at("port").text().matches("|443");
    }

    /** Converts the middlewares, given in the order in which a request passes them. */
    void convert(List<Middleware> middlewares) {
        for (Middleware middleware : middlewares.stream().distinct().toList()) {
            UnconvertedKeyTracker keys = new UnconvertedKeyTracker(middleware.settings());
            String name = middleware.name().replaceFirst("@(file|docker)$", "");
            if (convert(middleware, name, keys)) {
                keys.rest().forEach(key -> draft.close(key + " of the middleware " + name));
            } else {
                keep(middleware, name);
            }
            middleware.unknownKeys().forEach(key -> draft.close(key + " of the middleware " + name));
        }
        List<String> accessKeys = new ArrayList<>(new TraefikConfigTree(draft.keys).keys());
        accessKeys.retainAll(ACCESS_KEYS);
        if (!accessKeys.equals(accessKeys.stream()
                .sorted(Comparator.comparingInt(ACCESS_KEYS::indexOf))
                .toList())) {
            draft.lacks("the order of its middlewares; if two middlewares refuse a request, the client may now get"
                    + " a different error");
        }
    }

    private void keep(Middleware middleware, String name) {
        boolean inFile = !draft.isTcp() && middleware.name().matches("[A-Za-z0-9._-]+@file");
        if (inFile) {
            draft.list("middlewares", List.of(middleware.name()));
            draft.notes.add(
                    "keep the middleware " + name + " defined in Traefik: only Traefik applies it, HAProxy does not");
        }
        if (!HARMLESS.contains(middleware.type())) {
            draft.close("the middleware " + name + " ("
                    + (middleware.definition().exists()
                            ? middleware.type()
                            : "not defined in the imported configuration")
                    + ")");
        } else if (!inFile) {
            draft.lacks(name + "; define this middleware in Traefik's file provider, and list it under 'middlewares'");
        }
    }

    private boolean convert(Middleware middleware, String name, UnconvertedKeyTracker keys) {
        if (middleware.type().matches("ipallowlist|ipwhitelist")) {
            return auth.allow(name, keys);
        }
        return !draft.isTcp()
                && switch (middleware.type()) {
                    case "retry" -> {
                        // Traefik's retry middleware needs no key in services.yaml: Outrider configures retries for
                        // every service in both proxies.
                        keys.harmless("attempts initialInterval");
                        keys.dropped(
                                        "timeout status maxRequestBodyBytes disableRetryOnNetworkError retryNonIdempotentMethod")
                                .forEach(key -> draft.lacks(key + " of " + name));
                        yield true;
                    }
                    case "redirectscheme" -> {
                        keys.harmless("scheme port permanent");
                        yield sendsToHttps(middleware);
                    }
                    case "compress" -> {
                        keys.dropped(
                                        "excludedContentTypes includedContentTypes minResponseBodyBytes defaultEncoding encodings")
                                .forEach(key -> draft.lacks(key + " of " + name));
                        draft.keys.put("compress", true);
                        yield true;
                    }
                    case "basicauth" -> !draft.keys.has("basic_auth") && auth.basicAuth(middleware, name, keys);
                    case "forwardauth" -> !draft.keys.has("forward_auth") && auth.forwardAuth(name, keys);
                    case "ratelimit" -> !draft.keys.has("rate_limit") && limit(keys);
                    case "buffering" -> !draft.keys.has("max_body") && bound(name, keys);
                    case "stripprefix" -> !draft.keys.has("strip_path") && strip(keys);
                    case "headers" -> new HeadersConverter(name, keys, draft).convert();
                    case "redirectregex" -> redirect(keys);
                    default -> false;
                };
    }

    /**
     * Converts a rate limit. Outrider's limit lets all requests of a period come at once, so the period is made as long
     * as the burst needs.
     */
    private boolean limit(UnconvertedKeyTracker keys) {
        long average = whole(keys.take("average"), 0);
        TraefikConfigTree period = keys.take("period");
        long seconds = DurationText.parse(period.text())
                .map(time -> time.toNanosPart() == 0 ? time.toSeconds() : 0)
                .orElse(whole(period, 1));
        long burst = Math.max(1, keys.take("burst").node().asInt());
        if (average > 0 && seconds > 0) {
            long times = Math.ceilDiv(burst, average);
            draft.keys.put("rate_limit", average * times + "/" + seconds * times + "s");
            if (average * times != burst) {
                draft.notes.add("rate_limit keeps the average rate, but allows a burst of " + average * times
                        + " requests instead of " + burst);
            }
        }
        return average == 0 || (average > 0 && seconds > 0);
    }

    /**
     * Returns the key's whole number, or {@code absent} without the key. Any other value gives -1, which makes the
     * imported service refuse all clients.
     */
    private static long whole(TraefikConfigTree key, long absent) {
        if (!key.exists()) {
            return absent;
        }
        return key.text().matches("[0-9]{1,12}") ? Long.parseLong(key.text()) : -1;
    }

    /** Converts a limit on the body's size. It is rounded down, so that no larger body gets through. */
    private boolean bound(String name, UnconvertedKeyTracker keys) {
        long bytes = whole(keys.take("maxRequestBodyBytes"), 0);
        keys.harmless("memRequestBodyBytes memResponseBodyBytes");
        keys.dropped("retryExpression").forEach(key -> draft.lacks(key + " of " + name));
        if (bytes >= 1_000) {
            draft.keys.put("max_body", bytes % 1_000_000 == 0 ? bytes / 1_000_000 + "MB" : bytes / 1_000 + "kB");
            if (bytes % 1_000 != 0) {
                draft.notes.add("max_body is rounded down from " + bytes + " bytes");
            }
        }
        return bytes == 0 || bytes >= 1_000;
    }

    /**
     * Converts stripPrefix if the result is the same: Traefik strips the first prefix that fits, and Outrider the
     * longest.
     */
    private boolean strip(UnconvertedKeyTracker keys) {
        keys.harmless("forceSlash");
        List<String> prefixes = keys.take("prefixes").texts().stream()
                .map(path -> path.replaceFirst("/$", ""))
                .toList();
        boolean fits = !draft.scope.paths().isEmpty()
                && prefixes.containsAll(draft.scope.paths())
                && draft.scope.paths().stream()
                        .allMatch(path -> prefixes.stream()
                                .filter(other -> other.startsWith(path) || path.startsWith(other))
                                .allMatch(path::equals));
        if (fits) {
            draft.keys.put("strip_path", true);
        }
        return fits;
    }

    private boolean redirect(UnconvertedKeyTracker keys) {
        Matcher moved = MOVED_HOST.matcher(keys.take("regex").text().replace("\\.", ".") + " "
                + keys.take("replacement").text());
        boolean fits = moved.matches()
                && draft.scope.paths().isEmpty()
                && draft.scope.hosts().indexOf(moved.group(1)) > 0
                && !draft.keys.path("redirects").has(moved.group(1));
        if (fits) {
            draft.mapping("redirects").put(moved.group(1), moved.group(2));
            if (!keys.take("permanent").exists()) {
                draft.notes.add("the redirect of " + moved.group(1) + " was temporary, and is permanent now");
            }
        }
        return fits;
    }
}
