package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.registry.NodeName;

/**
 * What an operator may see of discovery beside the services that come of it. Immutable.
 *
 * @param on whether the settings ask for it
 * @param home what this node's Traefik has and other nodes do not serve
 * @param fault why this node's Traefik is not read now; empty: it is
 * @param offered how many routes each node offered last
 * @param advice what to set in this node's Traefik
 * @param hops this node's way to each entry point of the other nodes
 * @param unserved the routes of other nodes that this node refuses
 * @param excused this node's routes that are shared only because an earlier release shared them, each as a sentence
 * @param refused why the offers of a node are not taken, one line for each
 */
public record DiscoveryStatus(
        boolean on,
        List<AtHome> home,
        Optional<String> fault,
        Map<NodeName, Integer> offered,
        List<String> advice,
        List<NodeHop> hops,
        List<Unserved> unserved,
        List<String> excused,
        List<String> refused) {

    /** Of a node that does not discover. */
    static final DiscoveryStatus OFF = new DiscoveryStatus(
            false, List.of(), Optional.empty(), Map.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    public DiscoveryStatus {
        home = List.copyOf(home);
    }
}
