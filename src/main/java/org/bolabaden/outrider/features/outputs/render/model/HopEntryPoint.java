package org.bolabaden.outrider.features.outputs.render.model;

import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.settings.NodeSettings;

/**
 * The entry point at which this node's routers for other nodes' routes listen.
 *
 * @param entryPoint its name
 * @param tls whether a router has to ask for TLS itself
 */
record HopEntryPoint(String entryPoint, boolean tls) {

    /**
     * Finds the entry point for that scheme; empty if this node has none. Until Traefik was read, it has the usual
     * name.
     */
    static Optional<HopEntryPoint> of(
            EntryPointScheme scheme, TraefikEntryPointNames here, NodeSettings.Traefik traefik) {
        boolean secure = scheme == EntryPointScheme.HTTPS;
        Optional<String> usual = here.isKnown() ? Optional.empty() : Optional.of(secure ? "websecure" : "web");
        // The settings come first: after a restart, the stored name may be one that Traefik no longer has.
        return (secure ? traefik.httpsEntryPoint() : traefik.httpEntryPoint())
                .or(() -> here.of(scheme))
                .or(() -> usual)
                .map(name -> new HopEntryPoint(name, secure && !here.certified()));
    }
}
