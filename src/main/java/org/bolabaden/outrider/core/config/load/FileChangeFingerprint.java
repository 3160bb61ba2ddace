package org.bolabaden.outrider.core.config.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;

/**
 * A fingerprint of a file or directory, which shows changes without reading more than needed.
 *
 * @param state the {@link FileAttributesFingerprint} of a file; the identity and names of a directory
 * @param recent a hash of the content of a file that was modified just before, because two writes within one tick of
 *     the filesystem's clock (4 ms on ext4) may leave time and size equal; 0 for an older file
 */
record FileChangeFingerprint(List<Object> state, int recent) {
    private static final long RECENT_MILLIS = 2_000;
    static final FileChangeFingerprint MISSING = new FileChangeFingerprint(List.of("missing"), 0);

    /** Returns the path's current fingerprint. A path that cannot be read counts as missing. */
    static FileChangeFingerprint of(Path path) {
        try {
            // Several watched files are usually missing. This call reports that without an exception, which would cost
            // more than the call itself.
            BasicFileAttributes attributes =
                    path.getFileSystem().provider().readAttributesIfExists(path, BasicFileAttributes.class);
            if (attributes == null) {
                return MISSING;
            }
            // Resolve links only if there is no file key (device and inode). The key already shows when a link's target
            // changes, and resolving takes a system call for each component of the path.
            Path real = attributes.fileKey() == null ? path.toRealPath() : path;
            return attributes.isDirectory() ? ofDirectory(real, attributes) : ofFile(real, attributes);
        } catch (IOException gone) {
            return MISSING;
        }
    }

    /** Returns whether the path changed between this fingerprint and the later one. */
    boolean differs(FileChangeFingerprint later) {
        return !state.equals(later.state) || (recent != 0 && later.recent != 0 && recent != later.recent);
    }

    private static FileChangeFingerprint ofDirectory(Path real, BasicFileAttributes attributes) throws IOException {
        return new FileChangeFingerprint(List.of(real, key(attributes), DirectoryListing.of(real)), 0);
    }

    private static FileChangeFingerprint ofFile(Path real, BasicFileAttributes attributes) throws IOException {
        List<Object> state = List.of(real, FileAttributesFingerprint.of(real));
        long age = Instant.now().toEpochMilli() - attributes.lastModifiedTime().toMillis();
        boolean readable = attributes.isRegularFile() && attributes.size() <= SourceFile.MAX_BYTES;
        boolean recent = Math.abs(age) < RECENT_MILLIS && readable && Files.isReadable(real);
        return new FileChangeFingerprint(state, recent ? Arrays.hashCode(Files.readAllBytes(real)) | 1 : 0);
    }

    private static Object key(BasicFileAttributes attributes) {
        return Objects.requireNonNullElse(attributes.fileKey(), "");
    }
}
