package org.bolabaden.outrider.apply.haproxy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Tells whether HAProxy shares our network namespace, so that a trial bind here shows what HAProxy can bind.
 *
 * @param worker the process id of HAProxy's worker; while it is unknown, HAProxy is assumed to share our network
 */
record HaproxyNetwork(Supplier<OptionalLong> worker) {
    private static final Path PROCESSES = Path.of("/proc");

    /** Returns the {@code /proc} directory of HAProxy's network tables, or empty if it is not visible from here. */
    Optional<Path> tables() {
        OptionalLong pid = worker.get();
        Path process = PROCESSES.resolve(pid.isPresent() ? Long.toString(pid.getAsLong()) : "self");
        // Do not compare network namespaces here: /proc/PID/net is readable even without the right to do that.
        return pid.isEmpty() || isHaproxy(process) ? Optional.of(process.resolve("net")) : Optional.empty();
    }

    private static boolean isHaproxy(Path process) {
        try {
            // Check the process name: if HAProxy runs in its own PID namespace, its pid may be another process here.
            return Files.readString(process.resolve("comm")).startsWith("haproxy");
        } catch (IOException gone) {
            return false;
        }
    }

    boolean isOurs() {
        OptionalLong pid = worker.get();
        if (pid.isEmpty()) {
            return true;
        }
        Path theirs = PROCESSES.resolve(Long.toString(pid.getAsLong()));
        try {
            return isHaproxy(theirs)
                    && Files.readSymbolicLink(theirs.resolve("ns/net"))
                            .equals(Files.readSymbolicLink(PROCESSES.resolve("self/ns/net")));
        } catch (IOException notOurs) {
            // HAProxy runs in another process namespace or as another user, so it may well have its own network.
            return false;
        }
    }
}
