package org.bolabaden.outrider.features.distribution.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The users who may read a file of the registry, from the most to the fewest. This travels with the file in place of
 * its mode, because the nodes differ in users, groups and directories.
 */
enum RegistryFileReadPermission implements LowerCaseEnum {
    EVERYBODY("rwxrwxrwx"),
    GROUP("rwxrwx---"),
    OWNER("rwx------");

    private final String maxMode;

    RegistryFileReadPermission(String maxMode) {
        this.maxMode = maxMode;
    }

    /**
     * Returns who can read the file, with regard to the directories that lead to it. A missing file restricts nothing.
     *
     * @param base the registry's directory; it and those above it keep out other users only, since their groups are
     *     another matter on each node
     */
    static RegistryFileReadPermission of(Path base, String name) throws IOException {
        try {
            Path file = base.resolve(name).toRealPath();
            Path top = base.toRealPath();
            RegistryFileReadPermission readers =
                    by(file, PosixFilePermission.OTHERS_READ, PosixFilePermission.GROUP_READ);
            for (Path above = file.getParent(); above != null; above = above.getParent()) {
                RegistryFileReadPermission passing =
                        by(above, PosixFilePermission.OTHERS_EXECUTE, PosixFilePermission.GROUP_EXECUTE);
                readers = readers.and(passing == OWNER && top.startsWith(above) ? GROUP : passing);
            }
            return readers;
        } catch (NoSuchFileException gone) {
            return EVERYBODY;
        }
    }

    private static RegistryFileReadPermission by(Path path, PosixFilePermission others, PosixFilePermission group)
            throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
        if (mode.contains(others)) {
            return EVERYBODY;
        }
        return mode.contains(group) ? GROUP : OWNER;
    }

    /** Returns the users who are among both. */
    RegistryFileReadPermission and(RegistryFileReadPermission other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** Returns the mode without the rights of all other users. */
    Set<PosixFilePermission> limit(Set<PosixFilePermission> mode) {
        return mode.stream()
                .filter(PosixFilePermissions.fromString(maxMode)::contains)
                .collect(Collectors.toSet());
    }
}
