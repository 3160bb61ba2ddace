package org.bolabaden.outrider.render;

import java.util.Optional;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.EntryPoints;
import org.bolabaden.outrider.registry.NodeSettings;

/**
 * The entry point at which this node's routers for other nodes' routes listen.
 *
 * @param entryPoint its name; empty for all entry points, if Traefik was not read yet
 * @param tls whether a router has to ask for TLS itself
 */
record EdgeDoor(String entryPoint, boolean tls) {

    /** Finds the entry point for that scheme; empty if this node has none, or one that only redirects. */
    static Optional<EdgeDoor> of(EdgeScheme scheme, EntryPoints here, NodeSettings.Traefik settings) {
        boolean secure = scheme == EdgeScheme.HTTPS;
        Optional<String> name = here.of(scheme).or(secure ? settings::httpsEntryPoint : settings::httpEntryPoint);
        if ((here.isKnown() && name.isEmpty()) || (!secure && here.redirects())) {
            return Optional.empty();
        }
        return Optional.of(new EdgeDoor(name.orElse(""), secure && !here.certified()));
    }
}
