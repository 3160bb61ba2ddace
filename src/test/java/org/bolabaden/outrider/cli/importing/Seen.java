package org.bolabaden.outrider.cli.importing;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;

/**
 * What is compared of a client's response. All refusals are alike, from a closed connection to 401, 404 and 503.
 * Redirects are compared by where they lead, without the port.
 *
 * @param details the application and what it was told, or the place of a redirect
 */
record Seen(Kind kind, Map<String, String> details) {
    enum Kind {
        SERVED,
        REDIRECTED,
        REFUSED
    }

    /** @param headers those to compare in the request that the application got and in its response, in lower case */
    static Seen of(ClientResponse response, List<String> headers) {
        Map<String, String> details = new TreeMap<>();
        if (response.reachedContainer()) {
            List.of("container", "method", "path", "host").forEach(name -> details.put(name, response.seen(name)));
            headers.forEach(name -> details.put("request " + name, response.seen(name)));
            headers.forEach(
                    name -> details.put("response " + name, response.headers().getOrDefault(name, "")));
            details.values().removeIf(String::isEmpty);
            return new Seen(Kind.SERVED, details);
        }
        if (response.status() / 100 == 3) {
            String place = response.headers().getOrDefault("location", "");
            return new Seen(Kind.REDIRECTED, Map.of("location", place.replaceFirst("^(https?://[^/:]+):\\d+", "$1")));
        }
        // A page that the proxy makes itself, such as its statistics, is not a refusal.
        return response.status() / 100 == 2
                ? new Seen(Kind.REDIRECTED, Map.of("location", "the proxy's own page"))
                : new Seen(Kind.REFUSED, Map.of());
    }

    boolean isServed() {
        return kind == Kind.SERVED;
    }

    @Override
    public String toString() {
        return kind + (details.isEmpty() ? "" : " " + details);
    }
}
