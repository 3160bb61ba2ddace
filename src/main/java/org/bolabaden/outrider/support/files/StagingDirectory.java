package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The subdirectory in which {@link AtomicFile} prepares the files of a directory that Traefik watches.
 *
 * <p>A temporary file in the watched directory itself does harm. A starting Traefik gives up its file provider for good
 * if it lists a file that then vanishes, or that it may not read. A running Traefik reads the directory at each event,
 * and then waits for its {@code providersThrottleDuration}, so the finished file would be live that much later.
 */
public final class StagingDirectory {
    private static final String NAME = ".outrider";
    private static final String MODE = "unix:mode";
    private static final int SET_GROUP = 02000;
    private static final int LISTABLE = 0555;

    private StagingDirectory() {}

    /** Creates the subdirectory if it is missing. Call this before each write of a file for Traefik. */
    public static void makeBeside(Path file) {
        Path drafts = file.resolveSibling(NAME);
        try {
            if (!Files.exists(drafts, LinkOption.NOFOLLOW_LINKS)) {
                letTraefikList(Files.createDirectory(drafts));
            }
        } catch (IOException refused) {
            // Another thread has just made it, or the directory cannot be written, which the write itself reports.
        }
    }

    /** Traefik reads no file at all if it may not list one of its subdirectories. */
    private static void letTraefikList(Path drafts) throws IOException {
        int made = mode(drafts);
        if ((made & LISTABLE) == LISTABLE) {
            return;
        }
        Files.setAttribute(drafts, MODE, made | LISTABLE);
        if ((mode(drafts) & SET_GROUP) != (made & SET_GROUP)) {
            // Linux clears g+s when a user outside the group sets the mode. Files made here would lack the proxy's
            // group, so the subdirectory becomes read-only and is not used.
            Files.setAttribute(drafts, MODE, LISTABLE);
        }
    }

    private static int mode(Path directory) throws IOException {
        return (Integer) Files.getAttribute(directory, MODE);
    }

    /** Returns the subdirectory beside the file, if it exists and can be written. */
    static Optional<Path> beside(Path file) {
        return Optional.of(file.resolveSibling(NAME))
                .filter(drafts -> Files.isDirectory(drafts, LinkOption.NOFOLLOW_LINKS) && Files.isWritable(drafts));
    }
}
