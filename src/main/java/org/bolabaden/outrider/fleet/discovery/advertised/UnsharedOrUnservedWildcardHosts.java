package org.bolabaden.outrider.fleet.discovery.advertised;

import java.util.List;
import org.bolabaden.outrider.support.names.HostNameOrWildcard;

/**
 * What other nodes must know of a node's routers for the patterns of hosts.
 *
 * @param unlisted its patterns that are not shared only because services.yaml has no entry for them
 * @param unserved the hosts below a shared pattern that a router or a container of it asks for in vain, as when Traefik refuses the
 *     router or the container is stopped
 */
public record UnsharedOrUnservedWildcardHosts(List<HostNameOrWildcard> unlisted, List<HostNameOrWildcard> unserved) {

    public static final UnsharedOrUnservedWildcardHosts NONE =
            new UnsharedOrUnservedWildcardHosts(List.of(), List.of());

    public UnsharedOrUnservedWildcardHosts {
        unlisted = List.copyOf(unlisted);
        unserved = List.copyOf(unserved);
    }

    /** Returns the line for services.yaml that lets all nodes serve a pattern. */
    public static String entry(HostNameOrWildcard pattern) {
        return "http: {" + pattern.yamlKey() + ": {}}";
    }
}
