package org.bolabaden.outrider.core.report.api.json;

import java.util.List;
import java.util.Optional;

/** What a feature adds to the status of this node. No method blocks. */
public interface StatusDetails {
    default List<StatusJson.Output> outputs() {
        return List.of();
    }

    /** Returns the sidecars of the other nodes, and how many answer; empty if there is none. */
    default Optional<StatusJson.Counts> peers() {
        return Optional.empty();
    }

    default Optional<DnsJson.Summary> dns() {
        return Optional.empty();
    }

    /** Returns why this node's Traefik cannot be queried for its routes. */
    default Optional<String> discoveryFault() {
        return Optional.empty();
    }

    /** Returns true if the fleet has removed this node. */
    default boolean isRemoved() {
        return false;
    }
}
