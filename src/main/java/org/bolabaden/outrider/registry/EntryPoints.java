package org.bolabaden.outrider.registry;

import java.util.Optional;

/**
 * What a node's Traefik calls the two entry points that visitors use.
 *
 * @param secure that of HTTPS; empty: there is none, or it is not known
 * @param plain that of plain HTTP; empty: there is none, or it is not known
 * @param certified whether the first has TLS settings of its own, which hold for routers that have none
 * @param redirects whether the second sends everybody on to HTTPS
 */
public record EntryPoints(Optional<String> secure, Optional<String> plain, boolean certified, boolean redirects) {
    /** Of a Traefik that nothing is known of. */
    public static final EntryPoints UNKNOWN = new EntryPoints(Optional.empty(), Optional.empty(), false, false);

    /** The name of the entry point for that scheme. */
    public Optional<String> of(EdgeScheme scheme) {
        return scheme == EdgeScheme.HTTPS ? secure : plain;
    }

    public boolean isKnown() {
        return secure.isPresent() || plain.isPresent();
    }
}
