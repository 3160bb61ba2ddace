package org.bolabaden.outrider.core.health.probe.socket;

import java.util.Optional;

/**
 * The numbers of the system calls that {@link TcpInfoReader} makes. Its flags and layouts are the same on both
 * processors.
 */
record SystemCallNumbers(int read, int write, int socket, int close) {
    static final SystemCallNumbers X86_64 = new SystemCallNumbers(0, 1, 41, 3);
    private static final SystemCallNumbers ARM64 = new SystemCallNumbers(63, 64, 198, 57);

    static Optional<SystemCallNumbers> ofThisMachine() {
        return of(System.getProperty("os.arch", ""));
    }

    /** Returns the numbers of the processor that Java calls so. */
    static Optional<SystemCallNumbers> of(String architecture) {
        return switch (architecture) {
            case "amd64" -> Optional.of(X86_64);
            case "aarch64" -> Optional.of(ARM64);
            default -> Optional.empty();
        };
    }
}
