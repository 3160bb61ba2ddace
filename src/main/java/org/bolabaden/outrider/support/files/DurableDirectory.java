package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates and flushes directories durably, since a file survives a power cut only if its directory does. */
public final class DurableDirectory {
    /** The attribute for {@link Files#createDirectory} that gives only the owner access. */
    public static final FileAttribute<Set<PosixFilePermission>> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private DurableDirectory() {}

    /**
     * Creates the directory and its missing parents, and flushes them to the disk. Does nothing if it exists.
     *
     * @throws IOException if a directory cannot be created
     */
    public static void make(Path directory) throws IOException {
        makeWith(directory);
    }

    /**
     * Works like {@link #make}, but only the owner may open the directory; its parents get the usual mode.
     *
     * @throws IOException if a directory cannot be created
     */
    public static void makePrivate(Path directory) throws IOException {
        makeWith(directory, PRIVATE);
    }

    private static void makeWith(Path directory, FileAttribute<?>... rights) throws IOException {
        Path whole = directory.toAbsolutePath();
        if (Files.isDirectory(whole)) {
            return;
        }
        Path parent = whole.getParent();
        if (parent != null) {
            make(parent);
        }
        Files.createDirectories(whole, rights);
        if (parent != null) {
            flush(parent);
        }
    }

    /** Flushes the directory's new, renamed and deleted entries to the disk, if its file system can do that. */
    public static void flush(Path directory) {
        try (FileChannel open = FileChannel.open(directory, StandardOpenOption.READ)) {
            open.force(true);
        } catch (IOException unsupported) {
            // Some file systems cannot flush a directory, and some directories are not readable. A power cut in the
            // next seconds may then undo the change.
            assert !Files.notExists(directory);
        }
    }
}
