package org.bolabaden.outrider.cli.importing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Pki;

/** A real proxy that serves imported registries by the built-in templates, one registry after the other. */
interface OurEdge extends AutoCloseable {
    /**
     * Serves that text from now on. Clients must not keep connections from before.
     *
     * @param https whether watcher.yaml has HTTPS, as a user would set it whose original has it
     */
    ImportedRegistry serve(String imported, boolean https) throws Exception;

    EdgePorts ports();

    @Override
    void close();

    /** Writes a certificate with its key, as HAProxy takes it. */
    static Path certificate(Path directory) throws IOException {
        Pki.Issued issued = new Pki(directory.resolve("authority")).issue("site", "DNS:*.example.org");
        return Files.writeString(
                directory.resolve("site.pem"), Files.readString(issued.certificate()) + Files.readString(issued.key()));
    }
}
