package org.bolabaden.outrider.core.health.probe.engine;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/**
 * The identity that a backend must prove in a check over TLS.
 *
 * @param name the host name that the certificate must have; also sent as SNI, unless it is an address
 * @param ca the PEM file with the trusted CAs; empty for the system's
 * @param credentials the client certificate to show, if any
 * @param http2 whether HTTP/2 is negotiated in the handshake (ALPN)
 * @param verified false if any certificate is accepted
 */
record ExpectedTlsIdentity(
        String name,
        Optional<Path> ca,
        Optional<HealthCheckTlsSettings.Credentials> credentials,
        boolean http2,
        boolean verified) {}
