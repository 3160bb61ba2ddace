package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.util.List;
import org.bolabaden.outrider.config.registry.ServiceName;

/**
 * A TLS server name at one entry point.
 *
 * @param host in lower case
 * @param port the entry point's port; {@link #VISITORS} for the entry point of HTTPS visitors, whichever port that has
 *     on each node
 */
public record SniName(String host, int port) implements Comparable<SniName> {
    public static final int VISITORS = 443;

    private static final int LONGEST_BEFORE_PORT = 247;

    @Override
    public int compareTo(SniName other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }

    /** Returns the names that its service may have in {@code status} and for drains. The first one that no other service has counts. */
    public List<ServiceName> serviceNames() {
        ServiceName withPort =
                new ServiceName(host.substring(0, Math.min(host.length(), LONGEST_BEFORE_PORT)) + "_" + port);
        return port == VISITORS ? List.of(new ServiceName(host), withPort) : List.of(withPort);
    }
}
