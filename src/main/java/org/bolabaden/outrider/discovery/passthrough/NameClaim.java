package org.bolabaden.outrider.discovery.passthrough;

import java.time.Instant;

/**
 * A node's statement that its Traefik has routers for a server name.
 *
 * @param router the highest of them
 * @param condition what their rules ask besides the name, such as {@code ALPN(`h2`)}; empty: nothing
 * @param entryPoint what the node calls the entry point
 * @param internal whether that entry point is bound to a private address, and is not the one for visitors
 */
public record NameClaim(
        SniName name,
        Kind kind,
        Standing standing,
        String router,
        String condition,
        int priority,
        String entryPoint,
        boolean internal,
        Instant since) {

    /** Of two kinds for one name Traefik takes the first. */
    public enum Kind {
        /** HTTP routers whose TLS options no other node can stand in for. */
        CLIENT_CERTIFICATE,
        TCP
    }

    /** What the other nodes do with the name. */
    public enum Standing {
        /** They pass it through. */
        SERVING,
        /** Its container does not answer, so they prefer a twin. */
        DOWN,
        /** It stays at home, and they close its connections. */
        KEPT,
        /** It is each node's own, and they ignore it. */
        OWN
    }

    boolean isShared() {
        return standing == Standing.SERVING || standing == Standing.DOWN;
    }

    /** The rule of a TCP router that takes the same connections. */
    String rule() {
        return rule(name) + (condition.isEmpty() ? "" : " && (" + condition + ")");
    }

    static String rule(SniName name) {
        return "HostSNI(`" + name.host() + "`)";
    }

    NameClaim with(Standing other, Instant first) {
        return new NameClaim(name, kind, other, router, condition, priority, entryPoint, internal, first);
    }
}
