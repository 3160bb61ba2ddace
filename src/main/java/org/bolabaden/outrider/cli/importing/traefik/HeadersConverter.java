package org.bolabaden.outrider.cli.importing.traefik;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Converts a {@code headers} middleware into {@code request_headers} and {@code response_headers}.
 *
 * @param name the middleware's name
 */
record HeadersConverter(String name, UnconvertedKeyTracker keys, ImportedServiceDraft draft) {
    private static final List<List<String>> FIXED = List.of(
            List.of("frameDeny", "X-Frame-Options", "DENY"),
            List.of("contentTypeNosniff", "X-Content-Type-Options", "nosniff"),
            List.of("browserXssFilter", "X-XSS-Protection", "1; mode=block"));
    private static final List<Map.Entry<String, String>> NAMED = List.of(
            Map.entry("customFrameOptionsValue", "X-Frame-Options"),
            Map.entry("customBrowserXSSValue", "X-XSS-Protection"),
            Map.entry("contentSecurityPolicy", "Content-Security-Policy"),
            Map.entry("contentSecurityPolicyReportOnly", "Content-Security-Policy-Report-Only"),
            Map.entry("referrerPolicy", "Referrer-Policy"),
            Map.entry("permissionsPolicy", "Permissions-Policy"));
    // These keys can be dropped safely: without the CORS headers a browser allows less, not more.
    private static final String DROPPED =
            "accessControlAllowHeaders accessControlAllowMethods accessControlExposeHeaders"
                    + " accessControlAllowOriginList accessControlAllowOriginListRegex accessControlMaxAge accessControlAllowCredentials"
                    + " addVaryHeader featurePolicy publicKey isDevelopment";

    /**
     * Converts the middleware, and always returns true. If a key is left unread, the imported service refuses all
     * clients.
     */
    boolean convert() {
        // These keys only say how the middleware recognises HTTPS, to which every service redirects.
        keys.harmless("forceSTSHeader sslRedirect sslTemporaryRedirect sslProxyHeaders hostsProxyHeaders");
        keys.dropped(DROPPED).forEach(key -> draft.lacks(key + " of " + name));
        // A response passes the middlewares in reverse order, so the headers of earlier middlewares win.
        TraefikConfigTree earlier =
                new TraefikConfigTree(draft.keys.path("response_headers").deepCopy());
        TraefikConfigTree request = keys.take("customRequestHeaders");
        request.keys().forEach(header -> request(header, request.at(header).text()));
        TraefikConfigTree response = keys.take("customResponseHeaders");
        response.keys().forEach(header -> response(header, response.at(header).text()));
        FIXED.stream()
                .filter(fixed -> keys.take(fixed.getFirst()).exists())
                .forEach(fixed -> response(fixed.get(1), fixed.get(2)));
        NAMED.stream()
                .filter(named -> !keys.take(named.getKey()).text().isEmpty())
                .forEach(named ->
                        response(named.getValue(), keys.take(named.getKey()).text()));
        strictTransport();
        earlier.keys().forEach(header -> response(header, earlier.at(header).text()));
        return true;
    }

    private void request(String header, String value) {
        if (!isSettable(header)) {
            return;
        }
        forget("request_headers", header);
        draft.header("request_headers", header, value);
        // A secret value is not printed. Until the user adds it, the header is removed, so that a client cannot send
        // it.
        draft.mapping("request_headers").putIfAbsent(header, draft.keys.textNode(""));
    }

    private void response(String header, String value) {
        if (isSettable(header)) {
            forget("response_headers", header);
            draft.header("response_headers", header, value.strip().replaceAll("\\s+", " "));
        }
    }

    /** Returns false for the header Connection, which recipes for WebSockets set and services.yaml refuses. */
    private boolean isSettable(String header) {
        if (header.equalsIgnoreCase("Connection")) {
            draft.lacks("the 'Connection' header set by the middleware " + name);
            return false;
        }
        return true;
    }

    private void forget(String key, String header) {
        new TraefikConfigTree(draft.keys.path(key))
                .keys().stream()
                        .filter(header::equalsIgnoreCase)
                        .forEach(other -> draft.mapping(key).remove(other));
    }

    private void strictTransport() {
        long seconds = keys.take("stsSeconds").node().asLong();
        String more = (keys.take("stsIncludeSubdomains").exists() ? "; includeSubDomains" : "")
                + (keys.take("stsPreload").exists() ? "; preload" : "");
        if (seconds > 0) {
            response("Strict-Transport-Security", "max-age=" + seconds + more);
        }
    }
}
