package org.bolabaden.outrider.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Traefik's file of certificates. It holds PEM text and no paths, because Traefik may see no other directory, and does not notice a
 * file that is replaced behind an unchanged path.
 */
final class TraefikCertificateFile {
    private static final int INDENT = 8;

    private TraefikCertificateFile() {}

    static void write(Path file, List<KeyedCertificate> certificates) throws IOException {
        if (certificates.isEmpty()) {
            // Traefik refuses a file with an empty list, and with it the whole directory.
            Files.deleteIfExists(file);
        } else {
            KeyReaders.of(Objects.requireNonNull(file.getParent())).write(file, text(certificates));
        }
    }

    private static String text(List<KeyedCertificate> certificates) {
        StringBuilder text = new StringBuilder(
                "# Written by Outrider: the certificates of the fleet, with their private keys.\ntls:\n  certificates:\n");
        certificates.forEach(one -> text.append("    ")
                .append(CertificateText.comment(one))
                .append("    - certFile: |\n")
                .append(one.chainPem().indent(INDENT))
                .append("      keyFile: |\n")
                .append(one.keyPem().indent(INDENT)));
        return text.toString();
    }
}
