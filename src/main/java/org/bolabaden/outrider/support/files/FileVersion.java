package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * What the file system tells of a file without reading it. It changes when the file is written or replaced, and with its mode, owner or
 * access list. So a cache that compares it tries an unreadable file again once that is mended.
 *
 * @param attributes empty if the file is missing, or its directory is closed to this user
 */
public record FileVersion(Map<String, Object> attributes) {
    public static FileVersion of(Path file) {
        try {
            return new FileVersion(Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime,ctime,mode,uid,gid"));
        } catch (IOException missing) {
            return new FileVersion(Map.of());
        }
    }
}
