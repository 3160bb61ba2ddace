package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.registry.NodeName;

/**
 * What an operator may see of discovery beside the services that come of it. Immutable.
 *
 * @param on whether the settings ask for it
 * @param home what this node's Traefik has and the other nodes do not serve
 * @param fault why this node's Traefik is not read now; empty: it is
 * @param offered how many routes each node offers, by its last word
 * @param advice what to set in this node's Traefik
 */
public record DiscoveryStatus(
        boolean on, List<AtHome> home, Optional<String> fault, Map<NodeName, Integer> offered, List<String> advice) {
    /** Of a node that does not discover. */
    static final DiscoveryStatus OFF = new DiscoveryStatus(false, List.of(), Optional.empty(), Map.of(), List.of());

    public DiscoveryStatus {
        home = List.copyOf(home);
    }
}
