package org.bolabaden.outrider.core.config;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.names.HostName;

/**
 * How the certificate of an {@code https} backend is verified, by the proxies and by the checks alike.
 *
 * @param ca a PEM file with the CAs that are trusted; empty: those of the system
 * @param serverName the name that is asked for (SNI) and that the certificate must have; empty: the URL's host
 */
public record BackendTls(Optional<Path> ca, Optional<String> serverName) {
    /** The default: the system's CAs are trusted, and the certificate must name the URL's host. */
    public static final BackendTls DEFAULT = new BackendTls(Optional.empty(), Optional.empty());

    public BackendTls {
        serverName.ifPresent(HostName::requireValid);
    }
}
