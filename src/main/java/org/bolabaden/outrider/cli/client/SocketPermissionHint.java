package org.bolabaden.outrider.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains who may open the sidecar's UNIX socket. */
final class SocketPermissionHint {
    private SocketPermissionHint() {}

    /**
     * Returns a remedy for a user who cannot open the socket, as the end of a sentence. It is empty if the user can
     * open the socket or the socket does not exist.
     */
    static Optional<String> remedy(Path socket) {
        if (Files.notExists(socket) || Files.isWritable(socket)) {
            return Optional.empty();
        }
        // If the socket's directory is closed to this user, only the directory's group can be read.
        return Stream.of(socket, socket.toAbsolutePath().getParent())
                .flatMap(file -> group(file).stream())
                .findFirst()
                .map(group -> "; root and the group " + group + " need no token (to join it: adduser "
                        + System.getProperty("user.name", "USER") + " " + group + ")");
    }

    private static Optional<String> group(Path file) {
        try {
            return Optional.of(Files.readAttributes(file, PosixFileAttributes.class)
                    .group()
                    .getName());
        } catch (IOException unseen) {
            return Optional.empty();
        }
    }
}
