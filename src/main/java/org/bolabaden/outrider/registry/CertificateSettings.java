package org.bolabaden.outrider.registry;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the certificates of the fleet come from.
 *
 * @param email the contact of this node's account at the authority; empty: this node orders nothing
 * @param directory the ACME directory of the authority
 * @param caFile the authorities that signed the certificate of that directory; empty: those of the system
 * @param importDir a directory that lego, certbot or a person fills; empty: there is none on this node
 */
public record CertificateSettings(
        Optional<String> email, URI directory, Optional<Path> caFile, Optional<Path> importDir) {
    public static final URI LETS_ENCRYPT = URI.create("https://acme-v02.api.letsencrypt.org/directory");

    // Ten above the API's port is that of discovery's relay for Traefik's own challenges.
    private static final int ABOVE_API = 11;
    private static final int LAST_PORT = 65_535;

    /** Where the proxies of that node send challenges of HTTP-01; empty: the node orders nothing, and answers none. */
    public static Optional<Endpoint> challengeListener(NodeSettings node) {
        Endpoint api = node.api().listen();
        return node.certificates()
                .flatMap(CertificateSettings::email)
                .map(any -> new Endpoint(api.host(), Math.min(api.port() + ABOVE_API, LAST_PORT)));
    }
}
