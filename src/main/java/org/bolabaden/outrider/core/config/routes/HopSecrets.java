package org.bolabaden.outrider.core.config.routes;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The {@link HopSecret}s that this node sends and believes.
 *
 * @param own empty until this node has read its Traefik
 * @param all those of all nodes, this one included. It is empty while a node has none yet:
 *     its requests cannot be told from a client's, so the headers of {@link HopHeaders} are then believed from every
 *     client
 * @param byNode the secret of each node that has one
 */
public record HopSecrets(Optional<HopSecret> own, List<HopSecret> all, Map<NodeName, HopSecret> byNode) {
    public static final HopSecrets NONE = new HopSecrets(Optional.empty(), List.of(), Map.of());

    public HopSecrets {
        all = List.copyOf(all);
        byNode = Collections.unmodifiableMap(new TreeMap<>(byNode));
    }

    /** Returns true if every node marks its requests. */
    public boolean areWhole() {
        return !all.isEmpty();
    }
}
