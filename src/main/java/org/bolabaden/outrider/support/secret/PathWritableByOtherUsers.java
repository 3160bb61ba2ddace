package org.bolabaden.outrider.support.secret;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Users other than root and the owner who can replace a file, by writing it or a directory above it.
 *
 * @param at the path that they can write
 * @param who a description of those users
 * @param remedy the command that closes the path to them
 */
public record PathWritableByOtherUsers(Path at, String who, String remedy) {
    private static final String EVERYBODY = "everybody on this machine";

    /**
     * Returns the first path, from the file upwards, that untrusted users can write.
     *
     * @param itself the file's own permissions; empty if it does not exist yet
     * @param above the directories above it, the nearest first
     * @param trusted the groups that may write
     */
    public static Optional<PathWritableByOtherUsers> of(
            Optional<FileOwnership> itself, List<FileOwnership> above, Set<Integer> trusted) {
        // In a sticky directory, other users cannot replace a file, but they can create one that is missing.
        Stream<FileOwnership> missing =
                itself.isPresent() ? Stream.empty() : above.stream().limit(1);
        return Stream.of(itself.stream(), missing, above.stream().filter(directory -> !directory.isSticky()))
                .flatMap(some -> some)
                .flatMap(some -> of(some, trusted).stream())
                .findFirst();
    }

    private static Optional<PathWritableByOtherUsers> of(FileOwnership found, Set<Integer> trusted) {
        if (found.isWrittenByOthers()) {
            return Optional.of(new PathWritableByOtherUsers(found.path(), EVERYBODY, "chmod o-w " + found.path()));
        }
        return found.isWrittenByGroup() && !trusted.contains(found.groupId())
                ? Optional.of(new PathWritableByOtherUsers(
                        found.path(), "the group " + found.group(), "chmod g-w " + found.path()))
                : Optional.empty();
    }

    /** Returns whether every user of this machine can connect to the socket. */
    public static boolean isForEverybody(Optional<FileOwnership> socket, List<FileOwnership> above) {
        return socket.filter(FileOwnership::isWrittenByOthers).isPresent()
                && above.stream().allMatch(FileOwnership::isPassedByOthers);
    }
}
