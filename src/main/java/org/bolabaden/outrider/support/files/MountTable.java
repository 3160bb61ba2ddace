package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file systems that this process sees.
 *
 * @param types the type of file system at each mount point
 */
record MountTable(Map<String, String> types) {
    private static final Set<String> LOCAL = Set.of("btrfs", "ext3", "ext4", "f2fs", "overlay", "tmpfs", "xfs", "zfs");

    /** Reads the present table. In one that cannot be read, no path is local. */
    static MountTable read() {
        try {
            return parse(Files.readAllLines(Path.of("/proc/self/mounts")));
        } catch (IOException unreadable) {
            return new MountTable(Map.of());
        }
    }

    /** Parses lines in the format of fstab. A later mount hides an earlier one at the same place. */
    static MountTable parse(List<String> lines) {
        Map<String, String> types = new HashMap<>();
        for (String line : lines) {
            String[] fields = line.split(" ", -1);
            if (fields.length > 2) {
                types.put(fields[1].replace("\\040", " "), fields[2]);
            }
        }
        return new MountTable(types);
    }

    boolean isMountPoint(Path real) {
        return types.containsKey(real.toString());
    }

    /** Returns true if the path is on a file system that only this machine's kernel writes. */
    boolean isLocal(Path real) {
        return Stream.iterate(real, Objects::nonNull, Path::getParent)
                .filter(this::isMountPoint)
                .limit(1)
                .anyMatch(mount -> LOCAL.contains(types.get(mount.toString())));
    }
}
