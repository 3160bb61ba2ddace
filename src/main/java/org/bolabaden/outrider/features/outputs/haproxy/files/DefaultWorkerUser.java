package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;

/**
 * Chooses the user of HAProxy's workers when no file names one. It is {@code haproxy}, as in the package and the
 * official image, if that user exists here and root owns the file's directory, so that root presumably starts HAProxy.
 * The setting also works if that very user starts it.
 */
final class DefaultWorkerUser {
    private DefaultWorkerUser() {}

    /** Returns a {@code global} section that sets the user and group, or an empty string. */
    static String of(PreviousOutput previous) {
        boolean known = has("/etc/passwd") && has("/etc/group");
        return known && isRoots(previous.output()) ? "global\n  user haproxy\n  group haproxy\n" : "";
    }

    private static boolean has(String file) {
        try {
            return Files.readAllLines(Path.of(file)).stream().anyMatch(line -> line.startsWith("haproxy:"));
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static boolean isRoots(Path output) {
        try {
            Path directory = output.toAbsolutePath().getParent();
            return directory != null && Integer.valueOf(0).equals(Files.getAttribute(directory, "unix:uid"));
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }
}
