package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.List;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * What other nodes must know of a node's routers for the patterns of hosts.
 *
 * @param unlisted its patterns that are not shared only because services.yaml has no entry for them
 * @param unserved the hosts below a shared pattern that a router or a container of it asks for in vain, as when Traefik
 *     refuses the router or the container is stopped
 */
public record WildcardHostReport(List<ClaimedHost> unlisted, List<ClaimedHost> unserved) {

    public static final WildcardHostReport NONE = new WildcardHostReport(List.of(), List.of());

    public WildcardHostReport {
        unlisted = List.copyOf(unlisted);
        unserved = List.copyOf(unserved);
    }

    /** Returns the line for services.yaml that lets all nodes serve a pattern. */
    public static String entry(ClaimedHost pattern) {
        return "http: {" + pattern.yamlKey() + ": {}}";
    }
}
