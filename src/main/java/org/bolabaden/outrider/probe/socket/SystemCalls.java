package org.bolabaden.outrider.probe.socket;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.bolabaden.outrider.process.Build;

/** Linux's {@code syscall(2)} on x86-64, and a piece of memory that the calls' arguments can point into. */
interface SystemCalls {

    /** More than the largest datagram. */
    int MEMORY_BYTES = 65 * 1024;

    /** Empty on another system, and on a JVM without {@code --enable-native-access}, which our jar's manifest has. */
    static Optional<SystemCalls> ofThisMachine() {
        if (!"Linux".equals(System.getProperty("os.name")) || !"amd64".equals(System.getProperty("os.arch"))) {
            return Optional.empty();
        }
        if (Build.IS_NATIVE) {
            return Optional.of(new LinkedCalls());
        }
        return SystemCalls.class.getModule().isNativeAccessEnabled()
                ? Optional.of(new ForeignCalls())
                : Optional.empty();
    }

    /** The result of a call that returns at once, or its {@code errno} negated. Any thread. */
    int call(int number, long first, long second, long third, long fourth, long fifth);

    /** The same of one that may wait. */
    int await(int number, long first, long second, long third, long fourth);

    /** In the machine's byte order. */
    ByteBuffer memory();

    /** Where the memory begins. */
    long address();

    /** After the last call. */
    void free();
}
