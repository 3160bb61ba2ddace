package org.bolabaden.outrider.support.secret;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The ownership and mode of a file, a directory or a socket.
 *
 * @param path its path
 * @param group the group's name, or the gid if it has no name; empty unless that group may write and is not root's
 * @param owner the owner's name or uid, in the same case
 * @param groupId the group's number
 * @param mode its bits, as {@code chmod} takes them
 */
public record FileOwnership(Path path, String owner, String group, int groupId, int mode) {
    private static final int GROUP_WRITE = 0020;
    private static final int OTHERS_READ = 0004;
    private static final int OTHERS_WRITE = 0002;
    private static final int OTHERS_PASS = 0001;
    private static final int STICKY = 01000;

    /**
     * Reads the permissions of a path, following links. Returns empty if it does not exist or this user may not inspect
     * it.
     */
    public static Optional<FileOwnership> of(Path path) {
        try {
            Map<String, Object> found = Files.readAttributes(path, "unix:mode,gid");
            // The search for a name that /etc/group lacks, as for a container's user, takes a hundred system calls.
            boolean shared = (number(found, "mode") & GROUP_WRITE) != 0 && number(found, "gid") != 0;
            Map<String, Object> names = shared ? Files.readAttributes(path, "unix:owner,group") : Map.of();
            return Optional.of(new FileOwnership(
                    path,
                    String.valueOf(names.getOrDefault("owner", "")),
                    String.valueOf(names.getOrDefault("group", "")),
                    number(found, "gid"),
                    number(found, "mode") & 07777));
        } catch (IOException | UnsupportedOperationException unknown) {
            return Optional.empty();
        }
    }

    /**
     * Reads the permissions of the directories above a path, both as written and with links resolved, the nearest
     * first.
     */
    public static List<FileOwnership> above(Path path) {
        Path written = path.toAbsolutePath().normalize();
        Set<Path> directories = new LinkedHashSet<>(parents(written));
        try {
            directories.addAll(parents(written.toRealPath()));
        } catch (IOException notThere) {
            // Links in a missing path cannot be resolved, so use only the parent directories as written.
        }
        return directories.stream().flatMap(directory -> of(directory).stream()).toList();
    }

    private static List<Path> parents(Path path) {
        return Stream.iterate(path.getParent(), Objects::nonNull, Path::getParent)
                .toList();
    }

    private static int number(Map<String, Object> attributes, String name) {
        return attributes.get(name) instanceof Integer number ? number : 0;
    }

    boolean isReadByOthers() {
        return (mode & OTHERS_READ) != 0;
    }

    boolean isWrittenByOthers() {
        return (mode & OTHERS_WRITE) != 0;
    }

    /** Root's group, and a group named after the owner, do not count. On Debian each user has such a private group. */
    boolean isWrittenByGroup() {
        return (mode & GROUP_WRITE) != 0 && groupId != 0 && !group.equals(owner);
    }

    boolean isPassedByOthers() {
        return (mode & OTHERS_PASS) != 0;
    }

    /** Returns whether the directory is sticky, like /tmp, so that only a file's owner can replace the file. */
    boolean isSticky() {
        return (mode & STICKY) != 0;
    }
}
