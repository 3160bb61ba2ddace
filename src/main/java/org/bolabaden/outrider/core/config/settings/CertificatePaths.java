package org.bolabaden.outrider.core.config.settings;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the proxies find the certificates of the fleet: beside the files that the built-in templates write for them.
 * This class does no I/O.
 */
public final class CertificatePaths {
    public static final String TRAEFIK_FILE = "outrider-certificates.yaml";
    public static final String HAPROXY_DIRECTORY = "outrider-certificates";

    private CertificatePaths() {}

    /**
     * Returns the certificate file for Traefik, whether or not {@code certificates:} is set. It is empty if no file is
     * rendered for Traefik.
     */
    public static Optional<Path> traefikFile(NodeSettings settings) {
        return traefikOutput(settings).map(CertificatePaths::traefikFileBeside);
    }

    public static Path traefikFileBeside(Path rendered) {
        return rendered.resolveSibling(TRAEFIK_FILE);
    }

    /** Returns the output beside which Traefik's certificates go. */
    public static Optional<Path> traefikOutput(NodeSettings settings) {
        return output(settings, "builtin:traefik-http");
    }

    /**
     * Returns the certificate directory for HAProxy. It is empty if {@code certificates:} is not set or HAProxy does
     * not serve HTTP.
     */
    public static Optional<Path> haproxyDirectory(NodeSettings settings) {
        return settings.certificates()
                .flatMap(any -> output(settings, "builtin:haproxy-http"))
                .map(file -> file.resolveSibling(HAPROXY_DIRECTORY));
    }

    /** Whether {@code builtin:haproxy-http} binds HTTPS. */
    public static boolean haproxyEndsTls(NodeSettings settings) {
        return settings.haproxy().certificate().isPresent()
                || haproxyDirectory(settings).isPresent();
    }

    private static Optional<Path> output(NodeSettings settings, String input) {
        return settings.templates().stream()
                .filter(template -> template.kind().equals(input))
                .findFirst()
                .map(template -> template.output().toAbsolutePath().normalize());
    }
}
