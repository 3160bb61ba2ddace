package org.bolabaden.outrider.fleet.discovery.passthrough;

/**
 * A TLS server name at one entry point.
 *
 * @param host in lower case
 * @param port the entry point's port; {@link #VISITORS} for the entry point of HTTPS visitors, whichever port that has
 *     on each node
 */
public record SniName(String host, int port) implements Comparable<SniName> {
    public static final int VISITORS = 443;

    @Override
    public int compareTo(SniName other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
