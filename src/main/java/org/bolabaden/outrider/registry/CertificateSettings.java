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
}
