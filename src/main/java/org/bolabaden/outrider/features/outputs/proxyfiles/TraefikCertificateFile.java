package org.bolabaden.outrider.features.outputs.proxyfiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.features.outputs.traefik.check.DynamicConfigurationCheck;
import org.bolabaden.outrider.support.files.StagingDirectory;
import org.bolabaden.outrider.support.process.SocketOwners;

/**
 * Traefik's file of certificates. It holds PEM text and no paths, because Traefik may see no other directory, and does
 * not notice a file that is replaced behind an unchanged path.
 */
final class TraefikCertificateFile {
    private static final int INDENT = 8;

    private TraefikCertificateFile() {}

    /**
     * Writes the file, unless Traefik could not read it. An unreadable file would make Traefik ignore the whole
     * directory.
     *
     * @param output the file with Traefik's routers, beside which the certificates go
     * @param port Traefik's HTTPS port, whose listener shows which user Traefik runs as
     */
    static void write(Path output, List<ProxyCertificate> certificates, int port) throws IOException {
        Path file = CertificatePaths.traefikFileBeside(output);
        if (certificates.isEmpty()) {
            // Delete the file: Traefik would refuse an empty list of certificates, and with it the whole directory.
            Files.deleteIfExists(file);
            return;
        }
        PrivateKeyFilePermissions permissions = PrivateKeyFilePermissions.beside(output);
        Optional<Integer> foreignUser = permissions.group().isPresent() ? Optional.empty() : otherUser(file, port);
        if (foreignUser.isPresent()) {
            Files.deleteIfExists(file);
            throw new IOException("the proxy at port " + port + " runs as user " + foreignUser.get()
                    + ", who may not read the keys; assign " + file.getParent()
                    + " to that user's group, with mode 2750");
        }
        String text = text(certificates);
        // The errors are not passed on, since they could quote a key.
        if (!PrivateKeyFilePermissions.has(file, text)
                && !DynamicConfigurationCheck.errorsOfOwn(file, text).isEmpty()) {
            throw new IOException("the new certificate file was not written, because Traefik would refuse it"
                    + " (details are hidden, since they could contain a private key)");
        }
        StagingDirectory.makeBeside(file);
        permissions.write(file, text);
    }

    /**
     * Returns the user that listens on the port. It is empty if that is root or the file's owner, or if no listener is
     * visible in this network.
     */
    private static Optional<Integer> otherUser(Path file, int port) {
        try {
            Object owner = Files.getAttribute(Files.exists(file) ? file : Path.of("/proc/self"), "unix:uid");
            Set<Integer> users = SocketOwners.read(port).listeners();
            return users.stream().anyMatch(user -> user == 0 || user.equals(owner))
                    ? Optional.empty()
                    : users.stream().findFirst();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static String text(List<ProxyCertificate> certificates) {
        StringBuilder text = new StringBuilder(
                "# Written by Outrider: the certificates of the fleet, with their private keys.\ntls:\n  certificates:\n");
        certificates.forEach(one -> text.append("    ")
                .append(one.comment())
                .append("    - certFile: |\n")
                .append(one.chainPem().indent(INDENT))
                .append("      keyFile: |\n")
                .append(one.keyPem().indent(INDENT)));
        return text.toString();
    }
}
