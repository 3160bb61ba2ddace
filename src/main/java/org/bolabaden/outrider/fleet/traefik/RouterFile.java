package org.bolabaden.outrider.fleet.traefik;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.apply.traefik.check.DynamicConfigurationCheck;
import org.bolabaden.outrider.config.registry.NodeSettings.Template;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DraftDirectory;

/**
 * The files with routers of Outrider's own that lie beside the file that is rendered for Traefik, and their only writer. One file
 * that Traefik cannot read makes it drop its whole directory, so each is checked like the rendered file, and gets its permissions.
 */
enum RouterFile {
    API("outrider-api.yaml"),
    CHALLENGES("outrider-acme.yaml"),
    HOP("outrider-hop.yaml"),
    ORDERS("outrider-orders.yaml"),
    PASSED("outrider-passed.yaml");

    private final String fileName;

    RouterFile(String fileName) {
        this.fileName = fileName;
    }

    static void requireOwnName(String name) {
        if (!name.startsWith(":")) {
            throw new IllegalArgumentException(name + " could be the name of an element of the user's");
        }
    }

    String fileName() {
        return fileName;
    }

    Path beside(Path rendered) {
        return rendered.resolveSibling(fileName);
    }

    /** Writes the file beside each rendered one, where it is missing or has another text. */
    void keep(List<Template> templates, String text) throws IOException {
        for (Path rendered : ProviderFiles.rendered(templates)) {
            Path file = beside(rendered);
            if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                write(rendered, text);
            }
        }
    }

    /**
     * Writes the file beside that rendered one.
     *
     * @throws IOException if it cannot be written, or Traefik would refuse the text; the file is then as it was
     */
    void write(Path rendered, String text) throws IOException {
        Path file = beside(rendered);
        List<String> problems = DynamicConfigurationCheck.problemsOfOwn(file, text);
        if (!problems.isEmpty()) {
            throw new IOException("Traefik would refuse " + problems.getFirst());
        }
        DraftDirectory.makeBeside(file);
        try (AtomicFile.Pending pending = AtomicFile.prepare(file, text.getBytes(StandardCharsets.UTF_8))) {
            Set<PosixFilePermission> mode = new HashSet<>(PosixFilePermissions.fromString("rw-r--r--"));
            if (Files.exists(rendered)) {
                mode.retainAll(Files.getPosixFilePermissions(rendered));
                try {
                    Files.setAttribute(pending.path(), "unix:gid", Files.getAttribute(rendered, "unix:gid"));
                } catch (FileSystemException notMember) {
                    // Outrider is no member of the rendered file's group, so the new file keeps Outrider's own.
                }
            }
            Files.setPosixFilePermissions(pending.path(), mode);
            pending.commit();
        }
    }

    void remove(List<Template> templates) throws IOException {
        for (Path rendered : ProviderFiles.rendered(templates)) {
            Files.deleteIfExists(beside(rendered));
        }
    }
}
