package org.bolabaden.outrider.core.report.api.access;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Tells this server's own page, shown by a browser on this machine, from all other pages, by the request's Origin
 * header.
 *
 * <p>It is not enough that Origin and Host agree. An attacker can point a name at this machine after a page has loaded
 * (DNS rebinding), and that page is then of the same origin. This is impossible with a loopback address or
 * {@code localhost}.
 */
public final class SameOriginCheck {
    private SameOriginCheck() {}

    /**
     * Returns whether a request comes from the sidecar's own page, opened on this machine.
     *
     * @param origin the header {@code Origin}
     * @param scheme by which the request came, {@code http} or {@code https}
     * @param host the header {@code Host}; null if there is none
     */
    public static boolean is(String origin, @Nullable String scheme, @Nullable String host) {
        return scheme != null
                && host != null
                && origin.equalsIgnoreCase(scheme + "://" + host)
                && isThisMachine(withoutPort(host));
    }

    static String withoutPort(String host) {
        if (host.startsWith("[")) {
            return host.substring(1, Math.max(1, host.indexOf(']')));
        }
        int colon = host.indexOf(':');
        return colon < 0 ? host : host.substring(0, colon);
    }

    private static boolean isThisMachine(String name) {
        return name.equalsIgnoreCase("localhost") || isLoopback(name);
    }

    /** Returns whether the text is a loopback address. A name never counts, whatever it resolves to. */
    public static boolean isLoopback(String address) {
        try {
            return InetAddress.ofLiteral(address).isLoopbackAddress();
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }
}
