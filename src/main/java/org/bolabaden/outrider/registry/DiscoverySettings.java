package org.bolabaden.outrider.registry;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How what this node's Traefik serves becomes known to the other nodes.
 *
 * @param traefik where that Traefik's API is; empty: at the router that Outrider writes for itself
 * @param edge where the others reach that Traefik; empty: at this node's address, port 443
 * @param caFile the authorities that signed the nodes' certificates; empty: those of the system
 * @param docker Docker's socket; empty: it is not asked
 * @param hopBind where HAProxy listens for this node's Traefik, to pass requests on with the visitor's address
 */
public record DiscoverySettings(
        Optional<URI> traefik, Optional<URI> edge, Optional<Path> caFile, Optional<Path> docker, Endpoint hopBind) {

    /** Suits a Traefik in the host's network. */
    public static final Endpoint USUAL_HOP_BIND = new Endpoint("127.0.0.1", 9444);
}
