package org.bolabaden.outrider.health.outliers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * What Traefik and the other nodes know of the responses to clients. The defaults are those of a node with HAProxy alone.
 * No method blocks.
 */
public interface EdgeResponses {
    /** Returns the latest counters of Traefik's services, by their full names. */
    default Optional<Map<String, ResponseCounts>> ofServices() {
        return Optional.empty();
    }

    /** Returns the latest counters of the user's routers, by their short names. */
    default Optional<Map<String, ResponseCounts>> ofRouters() {
        return Optional.empty();
    }

    /** Has those counters read soon. */
    default void readSoon() {}

    /** Returns the services under which Traefik counts the requests of each router of another provider. */
    default Map<String, List<String>> routers() {
        return Map.of();
    }

    /** Returns the services whose copies may let in different clients. */
    default Set<ServiceName> unlikeAccessControl() {
        return Set.of();
    }

    default SaturatedBackendAnnouncements fullCopies() {
        return new SaturatedBackendAnnouncements((_, _) -> false, _ -> {});
    }
}
