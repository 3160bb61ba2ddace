package org.bolabaden.outrider.core.health.probe.protocols;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.routes.HopHeaders;

/**
 * A request over HTTP/1.x, without a body.
 *
 * @param scheme {@code http} or {@code https}
 * @param host the {@code Host} header; empty to send none
 * @param headers all other headers, as they are sent
 */
public record HttpRequest(
        String method, String path, String version, String scheme, String host, Map<String, String> headers) {
    /** A redirect's path may be as long as the path that a user may configure. */
    private static final int MAX_PATH = 1024;

    static HttpRequest of(
            HealthCheckDefinition.Http.Request request,
            String scheme,
            String host,
            String userAgent,
            boolean plainBodyWanted) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("User-Agent", userAgent);
        boolean literal = request.literalVersion().isPresent();
        if (!literal) {
            headers.put("Accept", "*/*");
        }
        if (plainBodyWanted && !literal) {
            headers.put("Accept-Encoding", "identity");
        }
        request.headers().forEach((name, value) -> {
            headers.keySet().removeIf(name::equalsIgnoreCase);
            headers.put(name, value);
        });
        return new HttpRequest(
                request.method(),
                request.path(),
                request.literalVersion().orElse("HTTP/1.1"),
                scheme,
                literal && request.host().isEmpty() ? "" : host,
                headers);
    }

    /** Returns true if the request has the hop header, so that the node answers itself and forwards to no other. */
    boolean countsHops() {
        return headers.containsKey(HopHeaders.HEADER);
    }

    /** Encodes the request as it is sent. */
    byte[] bytes() {
        StringBuilder text = new StringBuilder()
                .append(method)
                .append(' ')
                .append(path)
                .append(' ')
                .append(version)
                .append(host.isEmpty() ? "" : "\r\nHost: " + host);
        headers.forEach(
                (name, value) -> text.append("\r\n").append(name).append(": ").append(value));
        text.append("\r\nConnection: close\r\n\r\n");
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Where a redirect leads. */
    public sealed interface Redirection {
        /** A redirect to the same origin, with the request to make there. */
        record Here(HttpRequest request) implements Redirection {}

        /** A redirect to another origin, which the check does not follow. */
        record Elsewhere() implements Redirection {}

        /** A redirect whose {@code Location} header cannot be understood. */
        record Nowhere() implements Redirection {}
    }

    /**
     * Where a response to this request leads (RFC 9110 §15.4).
     *
     * @param status of the response, one of the redirects
     * @param location the header's value
     */
    public Redirection redirected(int status, String location) {
        URI here;
        URI there;
        try {
            here = URI.create(scheme + "://" + host + "/");
            there = URI.create(scheme + "://" + host + path).resolve(location);
        } catch (IllegalArgumentException notOne) {
            return new Redirection.Nowhere();
        }
        if (there.getRawAuthority() == null) {
            return new Redirection.Nowhere();
        }
        if (!origin(here).equals(origin(there))) {
            return new Redirection.Elsewhere();
        }
        URI ascii = URI.create(there.toASCIIString());
        // The JDK keeps ".." segments that lead above the root, which RFC 3986 §5.2.4 drops.
        String rooted = ascii.getRawPath().replaceFirst("^(/\\.\\.)+(?=/|$)", "");
        String target =
                (rooted.isEmpty() ? "/" : rooted) + (ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery());
        if (target.length() > MAX_PATH || !target.startsWith("/")) {
            return new Redirection.Nowhere();
        }
        boolean see = (status == 303 && !method.equals("HEAD")) || (status < 303 && method.equals("POST"));
        return new Redirection.Here(new HttpRequest(see ? "GET" : method, target, version, scheme, host, headers));
    }

    // The origin is built from the authority, because URI finds no host in a name with an underscore, which services
    // have.
    private static String origin(URI uri) {
        String origin = (uri.getScheme() + "://" + uri.getRawAuthority()).toLowerCase(Locale.ROOT);
        return origin.replaceFirst("^(http:.*):80$|^(https:.*):443$", "$1$2");
    }
}
