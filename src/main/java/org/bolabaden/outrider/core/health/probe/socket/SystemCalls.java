package org.bolabaden.outrider.core.health.probe.socket;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.bolabaden.outrider.support.process.NativeImageDetector;

/** Linux's {@code syscall(2)}, and a piece of memory that the calls' arguments can point into. */
interface SystemCalls {

    /** The size of the memory for arguments, which holds the largest datagram. */
    int MEMORY_BYTES = 65 * 1024;

    /**
     * Returns the system calls on Linux for a processor that has {@link SystemCallNumbers}, and else empty.
     * A JVM also needs {@code --enable-native-access}, which our jar's manifest sets.
     */
    static Optional<SystemCalls> ofThisMachine() {
        if (!"Linux".equals(System.getProperty("os.name"))
                || SystemCallNumbers.ofThisMachine().isEmpty()) {
            return Optional.empty();
        }
        if (NativeImageDetector.IS_NATIVE) {
            return Optional.of(new NativeSystemCalls());
        }
        return SystemCalls.class.getModule().isNativeAccessEnabled()
                ? Optional.of(new FfiSystemCalls())
                : Optional.empty();
    }

    /** Makes a system call that does not block, and returns its result or its negated {@code errno}. Thread-safe. */
    int call(int number, long first, long second, long third, long fourth, long fifth);

    /** Makes a system call that may block, and returns its result or its negated {@code errno}. */
    int await(int number, long first, long second, long third, long fourth);

    /** Returns the memory for the calls' arguments, in the machine's byte order. */
    ByteBuffer memory();

    /** Returns the native address of {@link #memory}. */
    long address();

    /** Frees the memory; no call may follow. */
    void free();
}
