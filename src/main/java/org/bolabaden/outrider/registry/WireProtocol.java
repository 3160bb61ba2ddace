package org.bolabaden.outrider.registry;

import java.util.Optional;

/**
 * What is spoken to a backend, by the proxies and by its checks alike.
 *
 * @param tls whether it is TLS, though no URL says so
 * @param verified whether its certificate is looked at
 * @param http2 whether it is HTTP/2 from the first byte
 * @param proxyProtocol the version of the header that begins each connection; 0: there is none
 * @param host that checks ask for; empty: the service's name
 */
public record WireProtocol(boolean tls, boolean verified, boolean http2, int proxyProtocol, Optional<String> host) {
    /** Where services.yaml says nothing of it. */
    public static final WireProtocol PLAIN = new WireProtocol(false, true, false, 0, Optional.empty());
}
