package org.bolabaden.outrider.support.names;

import java.net.URI;

/**
 * Where a TCP connection goes: a host and a port.
 *
 * @param host a DNS name or an IP address without brackets
 * @param port 1 to 65535 (HAProxy wraps larger ones silently)
 */
public record Endpoint(String host, int port) implements Comparable<Endpoint> {
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    public Endpoint {
        HostName.requireValid(host);
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("not a port: " + port + " (1 to 65535)");
        }
    }

    /**
     * Returns the host and port of an {@code http} or {@code https} URL. They are read from its authority, because
     * {@link URI#getHost()} is null for a host with an underscore.
     *
     * @throws IllegalArgumentException when the host or the port is invalid
     */
    public static Endpoint of(URI url) {
        String authority = url.getRawAuthority();
        int colon = authority.indexOf(':', authority.lastIndexOf(']') + 1);
        String host = colon < 0 ? authority : authority.substring(0, colon);
        int port = colon < 0
                ? ("https".equals(url.getScheme()) ? HTTPS : HTTP)
                : Integer.parseInt(authority, colon + 1, authority.length(), 10);
        return new Endpoint(host.startsWith("[") ? host.substring(1, host.length() - 1) : host, port);
    }

    @Override
    public int compareTo(Endpoint other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
