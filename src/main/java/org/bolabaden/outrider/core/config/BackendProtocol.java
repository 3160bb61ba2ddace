package org.bolabaden.outrider.core.config;

import java.util.Optional;

/**
 * The protocol that the proxies and the checks use with a backend.
 *
 * @param tls whether TLS is used although the backend has no https URL
 * @param verified whether the backend's certificate is verified
 * @param http2 whether HTTP/2 is used from the first byte
 * @param proxyProtocol the version of the PROXY protocol header that begins each connection; 0 for none
 * @param host the host name that checks ask for; empty for the service's name
 */
public record BackendProtocol(boolean tls, boolean verified, boolean http2, int proxyProtocol, Optional<String> host) {
    /** The default protocol: no TLS, no HTTP/2 and no PROXY header. */
    public static final BackendProtocol PLAIN = new BackendProtocol(false, true, false, 0, Optional.empty());
}
