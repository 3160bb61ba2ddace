package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * What the file system tells of a file without reading it. It changes when the file is written or replaced, and with
 * its mode, owner or access list. So a cache that compares it tries an unreadable file again once that is fixed.
 *
 * @param attributes empty if the file is missing, or its directory is closed to this user
 */
public record FileAttributesFingerprint(Map<String, Object> attributes) {
    // Two writes within one tick of a file system's clock may leave the same version.
    private static final Duration COARSEST_TICK = Duration.ofSeconds(2);

    /** Returns true if the file was last changed so long ago that any further write gives it another version. */
    public boolean isSettled(Instant now) {
        return attributes.get("ctime") instanceof FileTime changed
                && changed.toInstant().plus(COARSEST_TICK).isBefore(now);
    }

    public static FileAttributesFingerprint of(Path file) {
        try {
            return new FileAttributesFingerprint(
                    Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime,ctime,mode,uid,gid"));
        } catch (IOException missing) {
            return new FileAttributesFingerprint(Map.of());
        }
    }
}
