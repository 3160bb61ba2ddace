package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The one way in which this program writes a file: whole or not at all, even if the power fails in between.
 *
 * <p>The content is written beside the file, flushed to the disk, then renamed over it. An existing output keeps its
 * mode, and any file keeps its owner and group. A link stays, and its target is replaced in the target's directory. A
 * file has one writer at a time, which removes what an earlier writer left unfinished.
 */
public final class AtomicFile {
    // Temporary files get a name that neither "haproxy -f DIR" (*.cfg) nor Traefik (*.yaml, *.yml, *.toml) reads.
    private static final String MARK = ".outrider-";
    private static final String SUFFIX = ".new";
    private static final String UNFINISHED = Pattern.quote(MARK) + "[0-9]+" + Pattern.quote(SUFFIX);
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> READABLE = PosixFilePermissions.fromString("rw-r--r--");
    // Linux also follows at most 40 symbolic links.
    private static final int MAX_LINKS = 40;

    private AtomicFile() {}

    /**
     * Replaces or creates the file, readable only by its owner, whatever mode the old file had.
     *
     * @throws IOException when the directory cannot be written, the disk is full, or owner and group of the file cannot
     *     be kept; the old file is untouched
     */
    public static void replace(Path file, byte[] content) throws IOException {
        try (Pending pending = prepare(file, content, old -> PRIVATE)) {
            pending.commit();
        }
    }

    /**
     * Works like {@link #replace}, and first creates the file's directory if it is missing.
     *
     * @throws IOException as {@link #replace}, or when the directory cannot be made
     */
    public static void keep(Path file, byte[] content) throws IOException {
        DurableDirectory.make(directory(file.toAbsolutePath()));
        replace(file, content);
    }

    /**
     * Writes the content beside the file, to be looked at before it replaces it. A file that does not exist yet will be
     * readable for all (0644).
     *
     * @throws IOException as {@link #replace}
     */
    public static Pending prepare(Path file, byte[] content) throws IOException {
        return prepare(file, content, old -> old.orElse(READABLE));
    }

    /**
     * Works like {@link #prepare(Path, byte[])}, with a mode that is changed before others can open the file.
     *
     * @throws IOException as {@link #replace}
     */
    public static Pending prepareLimited(Path file, byte[] content, UnaryOperator<Set<PosixFilePermission>> limit)
            throws IOException {
        return prepare(file, content, old -> limit.apply(old.orElse(READABLE)));
    }

    /**
     * Works like {@link #prepare(Path, byte[])} for a secret: only the owner can read it, from the first byte on.
     *
     * @throws IOException as {@link #replace}
     */
    public static Pending preparePrivate(Path file, byte[] content) throws IOException {
        return prepare(file, content, old -> PRIVATE);
    }

    /**
     * Replaces or makes a file that people edit too, with the mode of {@code like} where that exists. An editor that
     * runs as root may have made the file root's; it then becomes this user's.
     *
     * @throws IOException when the directory cannot be written, or the disk is full; the old file is untouched
     */
    public static void replaceUsersFile(Path file, byte[] content, Path like) throws IOException {
        replaceUsersFile(file, content, like, UnaryOperator.identity());
    }

    /**
     * Works like {@link #replaceUsersFile(Path, byte[], Path)}, with a mode that is changed before the file appears.
     *
     * @throws IOException when the directory cannot be written, or the disk is full; the old file is untouched
     */
    public static void replaceUsersFile(
            Path file, byte[] content, Path like, UnaryOperator<Set<PosixFilePermission>> change) throws IOException {
        Set<PosixFilePermission> mode =
                change.apply(Files.exists(like) ? Files.getPosixFilePermissions(like) : READABLE);
        Path target = target(file);
        try (Pending pending = new Pending(
                Files.createTempFile(directory(target), "." + target.getFileName() + MARK, SUFFIX), target)) {
            write(pending.path(), content);
            try {
                keepOwner(like, pending.path());
            } catch (FileSystemException notOursToGive) {
                // Write the file even though its owner cannot be preserved. Its mode still limits who may read it.
            }
            Files.setPosixFilePermissions(pending.path(), mode);
            pending.commit();
        }
    }

    private static Pending prepare(
            Path file, byte[] content, Function<Optional<Set<PosixFilePermission>>, Set<PosixFilePermission>> mode)
            throws IOException {
        Path target = target(file);
        Optional<Path> drafts = StagingDirectory.beside(target);
        Pattern leftovers = Pattern.compile(Pattern.quote("." + target.getFileName()) + UNFINISHED);
        removeLeftovers(directory(target), leftovers);
        if (drafts.isPresent()) {
            removeLeftovers(drafts.get(), leftovers);
        }
        Path next = Files.createTempFile(drafts.orElse(directory(target)), "." + target.getFileName() + MARK, SUFFIX);
        boolean written = false;
        try {
            write(next, content);
            Optional<Set<PosixFilePermission>> old = Optional.empty();
            if (Files.exists(target)) {
                keepOwner(target, next);
                old = Optional.of(Files.getPosixFilePermissions(target));
            }
            Files.setPosixFilePermissions(next, mode.apply(old));
            written = true;
            return new Pending(next, target);
        } finally {
            if (!written) {
                Files.deleteIfExists(next);
            }
        }
    }

    /** Returns true if the path is a temporary file that is about to replace another. */
    public static boolean isPending(Path file) {
        return file.toString().matches(".*" + UNFINISHED);
    }

    private static Path directory(Path file) {
        return Objects.requireNonNull(file.getParent(), "the file to write has no parent directory");
    }

    /** Follows symbolic links to the regular file that is really written. */
    private static Path target(Path file) throws IOException {
        Path at = file.toAbsolutePath();
        for (int links = 0; Files.isSymbolicLink(at); links++) {
            if (links == MAX_LINKS) {
                throw new FileSystemException(file.toString(), null, "is a link to itself");
            }
            at = at.resolveSibling(Files.readSymbolicLink(at));
        }
        if (Files.exists(at) && !Files.isRegularFile(at)) {
            throw new FileSystemException(file.toString(), null, "is not a regular file");
        }
        return at;
    }

    private static void write(Path file, byte[] content) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
    }

    private static void keepOwner(Path from, Path to) throws IOException {
        Map<String, Object> original = Files.readAttributes(from, "unix:uid,gid");
        Map<String, Object> given = Files.readAttributes(to, "unix:uid,gid");
        for (String id : new String[] {"gid", "uid"}) {
            Object value = original.get(id);
            if (value == null || value.equals(given.get(id))) {
                continue;
            }
            try {
                Files.setAttribute(to, "unix:" + id, value, LinkOption.NOFOLLOW_LINKS);
            } catch (FileSystemException refused) {
                throw new FileSystemException(
                        from.toString(),
                        null,
                        "its owner and group (" + original.get("uid") + ":" + original.get("gid")
                                + ") cannot be kept by this user; run as the owner or as root");
            }
        }
    }

    /**
     * Removes all unfinished temporary files from a directory that has one writer at a time. It is needed where files
     * are written only once, so that no later write of the same file cleans up.
     *
     * @throws IOException if a file cannot be removed
     */
    public static void clear(Path directory) throws IOException {
        removeLeftovers(directory, Pattern.compile("\\..*" + UNFINISHED));
    }

    private static void removeLeftovers(Path directory, Pattern ours) throws IOException {
        if (!Files.isReadable(directory)) {
            // A directory can be writable without being listable. Leftovers then stay, and no program reads them.
            return;
        }
        try (DirectoryStream<Path> left = Files.newDirectoryStream(
                directory, entry -> ours.matcher(entry.getFileName().toString()).matches())) {
            for (Path file : left) {
                Files.deleteIfExists(file);
            }
        } catch (java.nio.file.DirectoryIteratorException unreadable) {
            throw unreadable.getCause();
        }
    }

    /**
     * New content that is on the disk beside its file, and replaces the file when committed. Closing without a commit
     * discards it.
     *
     * @param path where the content is now: a name that begins with a dot and ends in {@code .new}
     * @param target the file to replace, which is not a link
     */
    public record Pending(Path path, Path target) implements AutoCloseable {
        /**
         * Renames the new content over the file.
         *
         * @throws IOException if that fails; the old file is untouched
         */
        public void commit() throws IOException {
            Files.move(path, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            DurableDirectory.flush(directory(target));
        }

        /** Discards the new content, unless it was committed. */
        @Override
        public void close() throws IOException {
            Files.deleteIfExists(path);
        }
    }
}
