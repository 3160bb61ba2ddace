package org.bolabaden.outrider.core.config.settings;

import java.nio.file.Path;
import java.util.Optional;

/** The UNIX socket over which commands reach this node's sidecar. Only the sidecar's user and group can open it. */
public sealed interface CliSocketSetting {
    /** The socket is {@code api.sock} in {@code state_dir}. */
    record InStateDirectory() implements CliSocketSetting {
        private static final String NAME = "api.sock";
    }

    /** The socket is at a configured path. */
    record At(Path path) implements CliSocketSetting {}

    /** There is no socket, and commands use {@code api.listen}. */
    record Off() implements CliSocketSetting {}

    /** Returns the socket's path, or empty if the socket is turned off. */
    default Optional<Path> path(Path stateDirectory) {
        return switch (this) {
            case InStateDirectory() -> Optional.of(stateDirectory.resolve(InStateDirectory.NAME));
            case At(Path path) -> Optional.of(path);
            case Off() -> Optional.empty();
        };
    }
}
