package org.bolabaden.outrider.fleet.ownership;

import java.util.Comparator;
import java.util.List;

/**
 * One middleware that may keep a client out. It has no settings, since copies of an application may have their own
 * hashes and their own auth server.
 *
 * @param kind such as {@code basicauth} or {@code plugin bouncer}
 * @param name the middleware's name without its provider
 */
public record AccessMiddleware(String kind, String name) implements Comparable<AccessMiddleware> {
    /**
     * Stands among the access middlewares of an HTTPS route whose container is also reached by plain HTTP, without one
     * of them.
     */
    public static final AccessMiddleware BYPASSED_BY_PLAIN_HTTP = new AccessMiddleware("bypassed by plain HTTP", "");

    /** Returns the kinds, sorted, each as often as it occurs. */
    public static List<String> kinds(List<AccessMiddleware> middlewares) {
        return middlewares.stream().map(AccessMiddleware::kind).sorted().toList();
    }

    @Override
    public int compareTo(AccessMiddleware other) {
        return Comparator.comparing(AccessMiddleware::kind)
                .thenComparing(AccessMiddleware::name)
                .compare(this, other);
    }

    @Override
    public String toString() {
        return name + " (" + kind + ")";
    }
}
