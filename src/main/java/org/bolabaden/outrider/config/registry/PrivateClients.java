package org.bolabaden.outrider.config.registry;

import java.util.List;

/**
 * The clients to which this node limits a site that is not meant for the internet. That is no access control of the
 * owner's, so it never replaces a login or an allowlist.
 *
 * @param ranges their addresses, as CIDR; empty if the site is for all clients
 * @param facesInternet whether this node is public, so that a proxy at such an address may hide a stranger
 */
public record PrivateClients(List<String> ranges, boolean facesInternet) {
    public static final PrivateClients UNLIMITED = new PrivateClients(List.of(), false);

    /** The headers by which a proxy or a tunnel shows that it speaks for another client. */
    public static final List<String> PROXY_HEADERS = List.of("X-Forwarded-For", "Forwarded", "Cf-Connecting-Ip");

    public PrivateClients {
        ranges = List.copyOf(ranges);
    }

    public boolean limit() {
        return !ranges.isEmpty();
    }
}
