package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the copies of the user's files readable by their owner only, since copies of a registry and of outputs
 * may hold logins. Symbolic links and their targets are left alone.
 */
public final class OwnerOnlyPermissions {
    private static final Set<PosixFilePermission> OWNERS = EnumSet.of(
            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);
    // Only these entries of the state directory are made private. Others may need access: a group's socket, a proxy's
    // outputs, an event log.
    private static final List<String> DIRECTORIES = List.of("registry", "outputs", "distribution");
    private static final Pattern FILES = Pattern.compile("(?:drains|peers|primaries|traefik)\\.json.*");

    private OwnerOnlyPermissions() {}

    /**
     * Makes private the state files that an earlier release, or a copy of the directory, has left readable by others.
     *
     * @return the first path that could not be made private; empty if all are
     */
    public static Optional<Path> closeState(Path stateDirectory) {
        List<Path> open = new ArrayList<>();
        for (String name : DIRECTORIES) {
            Path directory = stateDirectory.resolve(name);
            // A directory is made private after its contents, so one that is private already need not be walked.
            if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) && isOpen(directory)) {
                closeTree(directory).ifPresent(open::add);
            }
        }
        try {
            DirectoryListing.of(stateDirectory).stream()
                    .filter(file -> FILES.matcher(file.getFileName().toString()).matches())
                    .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .filter(file -> !close(file))
                    .forEach(open::add);
        } catch (IOException notThere) {
            // The state directory does not exist yet; the first writer creates it.
            return open.stream().findFirst();
        }
        return open.stream().findFirst();
    }

    /**
     * Makes a directory and all its contents private.
     *
     * @return the first path that could not be made private; empty if all are
     */
    public static Optional<Path> closeTree(Path directory) {
        List<Path> open = new ArrayList<>();
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (!attributes.isSymbolicLink() && !close(file)) {
                        open.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path gone, IOException why) {
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failed) {
                    if (!close(visited)) {
                        open.add(visited);
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException unreadable) {
            open.add(directory);
        }
        return open.stream().findFirst();
    }

    private static boolean isOpen(Path file) {
        try {
            return !OWNERS.containsAll(Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS));
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    private static boolean close(Path file) {
        if (!isOpen(file)) {
            return true;
        }
        try {
            Set<PosixFilePermission> left = EnumSet.copyOf(OWNERS);
            left.retainAll(Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS));
            Files.setPosixFilePermissions(file, left);
            return true;
        } catch (IOException notOurs) {
            return false;
        }
    }
}
