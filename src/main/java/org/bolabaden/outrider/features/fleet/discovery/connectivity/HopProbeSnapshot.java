package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The other nodes' addresses, and the results of this node's test connections to them. Immutable.
 *
 * @param key the secret that this node's Traefik must send to its HAProxy; empty if there is none yet
 * @param resolved the addresses of the nodes that are given by name
 * @param results the result for each entry point that has answered
 * @param listener where HAProxy listened when {@code through} was found
 * @param through the entry points that this node's Traefik was seen to reach through its HAProxy
 * @param faults why it does not reach an entry point that takes the PROXY protocol now; not kept on disk
 */
public record HopProbeSnapshot(
        String key,
        Map<String, List<InetAddress>> resolved,
        Map<NodeEntryPoint, HopProbeResult> results,
        String listener,
        Set<NodeEntryPoint> through,
        Map<NodeEntryPoint, String> faults) {

    public static final HopProbeSnapshot NOTHING = new HopProbeSnapshot("", Map.of(), Map.of(), "", Set.of(), Map.of());

    public HopProbeSnapshot {
        resolved = Collections.unmodifiableMap(new TreeMap<>(resolved));
        results = Collections.unmodifiableMap(new TreeMap<>(results));
        through = Set.copyOf(through);
        faults = Map.copyOf(faults);
    }

    /** Returns a copy without the secret that Traefik sends to HAProxy, so that this node forwards nothing. */
    public HopProbeSnapshot withoutKey() {
        return new HopProbeSnapshot("", resolved, results, listener, through, faults);
    }

    /** Leaves out the key, which is a secret. */
    @Override
    public String toString() {
        return results + " through " + through;
    }
}
