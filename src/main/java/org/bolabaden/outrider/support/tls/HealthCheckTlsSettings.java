package org.bolabaden.outrider.support.tls;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The TLS settings of a check, where they differ from those of the traffic.
 *
 * @param enabled false to check without TLS even if the traffic uses it
 * @param ca a PEM file with the trusted CAs; empty for those of the traffic
 * @param serverName the name to ask for (SNI) and to verify in the certificate; empty for that of the traffic
 * @param credentials the client certificate to present; empty for none
 */
public record HealthCheckTlsSettings(
        boolean enabled, Optional<Path> ca, Optional<String> serverName, Optional<Credentials> credentials) {
    /** The check does not use TLS. */
    public static final HealthCheckTlsSettings OFF =
            new HealthCheckTlsSettings(false, Optional.empty(), Optional.empty(), Optional.empty());

    /** The check uses TLS, and verifies the certificate in the same way as the traffic does. */
    public static final HealthCheckTlsSettings ON =
            new HealthCheckTlsSettings(true, Optional.empty(), Optional.empty(), Optional.empty());

    public HealthCheckTlsSettings {
        serverName.ifPresent(HostName::requireValid);
    }

    /**
     * A client certificate.
     *
     * @param certificate a PEM file with the certificate and its chain
     * @param key a PEM file with its private key (PKCS#8 or PKCS#1, not encrypted); may be the same file
     */
    public record Credentials(Path certificate, Path key) {}
}
