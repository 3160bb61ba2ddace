package org.bolabaden.outrider.features.fleet.ownership;

import java.util.Comparator;

/**
 * One middleware that may keep a client out. It shows no settings, and copies of an application may have their own
 * hashes and their own auth server.
 *
 * @param kind such as {@code basicauth} or {@code plugin bouncer}
 * @param name the middleware's name without its provider
 * @param fingerprint a hash of its auth server or its settings; empty for a password, or if its node tells none
 */
public record AccessMiddleware(String kind, String name, String fingerprint) implements Comparable<AccessMiddleware> {
    /**
     * Stands among the access middlewares of an HTTPS route whose container is also reached by plain HTTP, without one
     * of them.
     */
    public static final AccessMiddleware BYPASSED_BY_PLAIN_HTTP =
            new AccessMiddleware("bypassed by plain HTTP", "", "");

    /** Returns true if it certainly refuses a client without credentials. */
    public boolean asksForPassword() {
        return kind.equals("basicauth") || kind.equals("digestauth");
    }

    /**
     * Returns true if this one can stand for the other in a copy. For most kinds the name or the settings must agree:
     * one {@code forwardAuth} may authenticate, and another only ban addresses.
     */
    boolean isLike(AccessMiddleware other) {
        return kind.equals(other.kind)
                && (asksForPassword()
                        || name.equals(other.name)
                        || (!fingerprint.isEmpty() && fingerprint.equals(other.fingerprint)));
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
