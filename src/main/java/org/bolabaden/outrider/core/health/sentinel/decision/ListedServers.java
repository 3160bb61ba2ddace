package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * What a node remembers about the backends of a service that names no primary. It is saved across restarts.
 *
 * @param first the backend that was listed first when the rest was learned
 * @param others how the other Redis servers relate to the one in use
 * @param pooled whether several backends have had sessions before, so that none may be chosen
 */
public record ListedServers(Endpoint first, Map<Endpoint, Relation> others, boolean pooled) {
    public ListedServers {
        others = Map.copyOf(others);
    }

    /** How a Redis server relates to the one in use. A master that has taken no writes has no relation. */
    public enum Relation implements LowerCaseEnum {
        /** It replicates that server. */
        REPLICA,
        /** It did so, and is a master now. */
        PROMOTED,
        /** It was a master with writes of its own when this node first asked. */
        RIVAL
    }

    /** Returns the servers that may have writes which the one in use lacks. */
    List<Endpoint> diverged() {
        return others.keySet().stream()
                .filter(server -> others.get(server) != Relation.REPLICA)
                .sorted()
                .toList();
    }

    ListedServers with(Map<Endpoint, Relation> relations) {
        return new ListedServers(first, relations, false);
    }
}
