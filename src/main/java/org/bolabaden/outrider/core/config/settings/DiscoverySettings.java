package org.bolabaden.outrider.core.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The settings by which this node shares the routes of its Traefik with the other nodes.
 *
 * @param traefik the URL of Traefik's API; if empty, it is reached through the router that Outrider writes for itself
 * @param edge where other nodes reach this Traefik; empty for this node's address and port 443
 * @param caFile the CAs that signed the nodes' certificates; empty for the system's CAs
 * @param docker Docker's socket; empty if Docker is not used
 * @param hopBind where HAProxy listens for this node's Traefik, to forward requests with the client's address
 */
public record DiscoverySettings(
        Optional<URI> traefik, Optional<URI> edge, Optional<Path> caFile, Optional<Path> docker, Endpoint hopBind) {

    /** The default of {@code hop_bind}, which suits a Traefik in the host's network. */
    public static final Endpoint USUAL_HOP_BIND = new Endpoint("127.0.0.1", 9444);
}
