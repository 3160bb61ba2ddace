package org.bolabaden.outrider.features.outputs.proxyfiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.FileErrorMessages;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;

/**
 * The certificate directory that HAProxy's bind line names. It gives a reloaded or restarted HAProxy the same
 * certificates that it got over the socket.
 */
public final class HaproxyCertificateDirectory {
    // The placeholder's name sorts first, because HAProxy loads in alphabetical order and presents the first
    // certificate for unknown names.
    private static final String PLACEHOLDER = "0-placeholder.pem";
    /** What the name of each certificate's file begins with. */
    public static final String PREFIX = "for-";

    private HaproxyCertificateDirectory() {}

    /** Returns a check that creates the directory before HAProxy validates a file that names it. */
    public static OutputCheck check() {
        return candidates ->
                candidates.stream().flatMap(one -> prepare(one).stream()).toList();
    }

    private static Optional<String> prepare(CandidateOutput candidate) {
        Path output = candidate.template().output().toAbsolutePath().normalize();
        Path directory = output.resolveSibling(CertificatePaths.HAPROXY_DIRECTORY);
        String named = " crt " + ProxyConfigQuoting.haproxy(directory.toString()) + " ";
        if (!candidate.text().contains(named)) {
            return Optional.empty();
        }
        try {
            if (AtomicFile.isPending(candidate.file())
                    || candidate.file().equals(candidate.template().output())) {
                make(directory);
            } else {
                // lint and render --dry-run validate a copy. They create nothing outside its directory, and need no
                // access to the keys.
                Path standIn = candidate.file().resolveSibling(CertificatePaths.HAPROXY_DIRECTORY);
                make(standIn);
                Files.writeString(
                        candidate.file(),
                        candidate
                                .text()
                                .replace(named, " crt " + ProxyConfigQuoting.haproxy(standIn.toString()) + " "));
            }
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(directory + ": cannot be created, and 'certificates:' in watcher.yaml needs it: "
                    + FileErrorMessages.describe(failed));
        }
    }

    private static synchronized PrivateKeyFilePermissions make(Path directory) throws IOException {
        PrivateKeyFilePermissions permissions =
                PrivateKeyFilePermissions.of(Objects.requireNonNull(directory.getParent()));
        permissions.makeDirectory(directory);
        Path placeholder = directory.resolve(PLACEHOLDER);
        permissions.write(
                placeholder, Files.exists(placeholder) ? Files.readString(placeholder) : PlaceholderCertificate.make());
        return permissions;
    }

    static void write(Path directory, List<ProxyCertificate> certificates) throws IOException {
        PrivateKeyFilePermissions permissions = make(directory);
        Set<Path> desired = new HashSet<>();
        for (ProxyCertificate certificate : certificates) {
            Path file = directory.resolve(certificate.fileName());
            permissions.write(file, certificate.comment() + certificate.chainPem() + certificate.keyPem());
            desired.add(file);
        }
        for (Path file : DirectoryListing.of(directory)) {
            if (String.valueOf(file.getFileName()).startsWith(PREFIX) && !desired.contains(file)) {
                Files.deleteIfExists(file);
            }
        }
    }
}
