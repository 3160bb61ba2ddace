package org.bolabaden.outrider.core.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Where the certificates of the fleet come from.
 *
 * @param email the contact of this node's ACME account; empty if this node orders no certificates
 * @param directory the ACME directory of the CA
 * @param caFile the CAs that signed the ACME directory's certificate; empty for the system's CAs
 * @param importDir a directory that lego, certbot or a person fills with certificates; empty if this node has none
 * @param externalAccount the customer account to which the CA binds this node's ACME account; empty if it demands none
 */
public record CertificateSettings(
        Optional<String> email,
        URI directory,
        Optional<Path> caFile,
        Optional<Path> importDir,
        Optional<ExternalAccount> externalAccount) {
    public static final URI LETS_ENCRYPT = URI.create("https://acme-v02.api.letsencrypt.org/directory");

    // The challenge listener's port is the API's port plus 11. Plus 10 is taken by discovery's relay for Traefik's own
    // challenges.
    private static final int ABOVE_API = 11;
    private static final int LAST_PORT = 65_535;

    /** The credentials for external account binding (RFC 8555, 7.3.4). */
    public record ExternalAccount(String keyId, Path keyFile) {}

    /**
     * Returns the address to which the node's proxies send HTTP-01 challenges. It is empty if the node orders no
     * certificates, and then answers no challenges.
     */
    public static Optional<Endpoint> challengeListener(NodeSettings node) {
        Endpoint api = node.api().listen();
        return node.certificates()
                .flatMap(CertificateSettings::email)
                .map(any -> new Endpoint(api.host(), Math.min(api.port() + ABOVE_API, LAST_PORT)));
    }
}
