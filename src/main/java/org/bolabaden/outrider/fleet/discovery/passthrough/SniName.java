package org.bolabaden.outrider.fleet.discovery.passthrough;

import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.support.names.Endpoint;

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

    /** Returns the name of that node's copy as a backend, by which it is drained. */
    public BackendId at(NodeName node) {
        return new BackendId(new ServiceName(host), new Endpoint(node.value(), port));
    }
}
