package org.bolabaden.outrider.registry;

import java.nio.file.Path;
import java.util.Optional;

/** Where the proxies find the certificates of the fleet: beside the files that the built-in templates write for them. Pure. */
public final class CertificatePlaces {
    public static final String TRAEFIK_FILE = "outrider-certificates.yaml";
    public static final String HAPROXY_DIRECTORY = "outrider-certificates";

    private CertificatePlaces() {}

    /** Traefik's file, whether or not {@code certificates:} is set; empty: no file is rendered for Traefik. */
    public static Optional<Path> traefikFile(NodeSettings settings) {
        return beside(settings, "builtin:traefik-http", TRAEFIK_FILE);
    }

    /** HAProxy's directory; empty: {@code certificates:} is not set, or HAProxy is not the edge. */
    public static Optional<Path> haproxyDirectory(NodeSettings settings) {
        return settings.certificates().flatMap(any -> beside(settings, "builtin:haproxy-http", HAPROXY_DIRECTORY));
    }

    /** Whether {@code builtin:haproxy-http} binds HTTPS. */
    public static boolean haproxyEndsTls(NodeSettings settings) {
        return settings.haproxy().certificate().isPresent()
                || haproxyDirectory(settings).isPresent();
    }

    private static Optional<Path> beside(NodeSettings settings, String input, String name) {
        return settings.templates().stream()
                .filter(template -> template.input().equals(input))
                .findFirst()
                .map(template -> template.output().toAbsolutePath().normalize().resolveSibling(name));
    }
}
