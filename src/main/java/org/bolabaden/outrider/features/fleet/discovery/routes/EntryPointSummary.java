package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.List;
import java.util.Optional;

/**
 * What a node tells of its entry points, so that the nodes can compare them.
 *
 * @param installed whether the node has the installer's Traefik, whose settings should be the same on all nodes
 */
public record EntryPointSummary(boolean installed, List<Port> ports) {
    /** The summary of a node whose release sends none. */
    public static final EntryPointSummary UNKNOWN = new EntryPointSummary(false, List.of());

    public EntryPointSummary {
        ports = List.copyOf(ports);
    }

    /**
     * One entry point.
     *
     * @param port such as {@code 443} or {@code 53/udp}
     * @param middlewares the names of its middlewares, with each chain replaced by its parts
     * @param accessControl the types of those that may refuse a client
     * @param definitions a fingerprint of the middlewares' settings
     * @param settings a fingerprint of its redirection, TLS options, trusted proxies and {@code asDefault}
     */
    public record Port(
            String port,
            String name,
            List<String> middlewares,
            List<String> accessControl,
            String definitions,
            String settings) {}

    public Optional<Port> at(String port) {
        return ports.stream().filter(one -> one.port.equals(port)).findFirst();
    }
}
