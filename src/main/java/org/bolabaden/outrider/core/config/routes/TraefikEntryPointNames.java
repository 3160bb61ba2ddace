package org.bolabaden.outrider.core.config.routes;

import java.util.Optional;

/**
 * The names of the two entry points that clients use in a node's Traefik.
 *
 * @param secure the HTTPS entry point; empty if there is none or it is unknown
 * @param plain the plain HTTP entry point; empty if there is none or it is unknown
 * @param certified whether the HTTPS entry point has its own TLS settings, which apply to routers without any
 * @param redirects whether the HTTP entry point redirects all requests to HTTPS
 */
public record TraefikEntryPointNames(
        Optional<String> secure, Optional<String> plain, boolean certified, boolean redirects) {
    /** The value for a Traefik whose entry points are not known. */
    public static final TraefikEntryPointNames UNKNOWN =
            new TraefikEntryPointNames(Optional.empty(), Optional.empty(), false, false);

    /** Returns the name of Traefik's entry point for HTTP or HTTPS; empty if there is none or it is unknown. */
    public Optional<String> of(EntryPointScheme scheme) {
        return scheme == EntryPointScheme.HTTPS ? secure : plain;
    }

    public boolean isKnown() {
        return secure.isPresent() || plain.isPresent();
    }
}
