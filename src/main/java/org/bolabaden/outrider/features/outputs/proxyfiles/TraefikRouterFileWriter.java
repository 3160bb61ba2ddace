package org.bolabaden.outrider.features.outputs.proxyfiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.features.outputs.traefik.check.DynamicConfigurationCheck;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.StagingDirectory;

/**
 * Writes one {@link OutriderOwnedRouterFile}. One file that Traefik cannot read makes it drop its whole directory, so
 * each is checked like the output, and gets that file's permissions.
 */
final class TraefikRouterFileWriter {

    private TraefikRouterFileWriter() {}

    /**
     * Writes the file beside the output, if it is missing or has another text.
     *
     * @throws IOException if it cannot be written, or Traefik would refuse the text; the file is then as it was
     */
    static void keep(Path output, OutriderOwnedRouterFile kind, String text) throws IOException {
        Path file = kind.beside(output);
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        if (Files.isReadable(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            if (Files.exists(output) && isReadByAll(output) != isReadByAll(file)) {
                shareLike(output, file);
            }
            return;
        }
        List<String> errors = DynamicConfigurationCheck.errorsOfOwn(file, text);
        if (!errors.isEmpty()) {
            throw new IOException("Traefik would refuse " + errors.getFirst());
        }
        StagingDirectory.makeBeside(file);
        try (AtomicFile.Pending pending = AtomicFile.prepare(file, content)) {
            shareLike(output, pending.path());
            pending.commit();
        }
    }

    private static boolean isReadByAll(Path file) throws IOException {
        return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    }

    private static void shareLike(Path output, Path file) throws IOException {
        Set<PosixFilePermission> mode = new HashSet<>(PosixFilePermissions.fromString("rw-r--r--"));
        if (Files.exists(output)) {
            mode.retainAll(Files.getPosixFilePermissions(output));
            try {
                Files.setAttribute(file, "unix:gid", Files.getAttribute(output, "unix:gid"));
            } catch (FileSystemException notMember) {
                // Outrider is no member of the output's group, so the new file keeps Outrider's own.
            }
        }
        Files.setPosixFilePermissions(file, mode);
    }

    static void remove(Path output, OutriderOwnedRouterFile kind) throws IOException {
        Path file = kind.beside(output);
        if (Files.exists(file)) {
            Files.deleteIfExists(file);
        }
    }
}
