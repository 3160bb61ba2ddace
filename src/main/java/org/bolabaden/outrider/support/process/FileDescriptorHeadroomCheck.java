package org.bolabaden.outrider.support.process;

import java.io.IOException;
import java.nio.channels.Pipe;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes sure that enough descriptors are free before a process is started. When the JDK is refused a pipe
 * ({@code forkAndExec} of JDK 25, seen in the native executable), it closes descriptors that it never opened, 0 and 2
 * among them, while they are in use.
 */
final class FileDescriptorHeadroomCheck {
    /**
     * Each pipe takes two descriptors. A start needs five; the rest is a margin for what other threads open meanwhile.
     */
    private static final int PIPES = 16;

    private FileDescriptorHeadroomCheck() {}

    /**
     * Opens the descriptors for a moment, to prove that they are available.
     *
     * @throws IOException if there are too few, with the message of a start that fails for that reason
     */
    static void require() throws IOException {
        List<Pipe> held = new ArrayList<>(PIPES);
        try {
            for (int i = 0; i < PIPES; i++) {
                held.add(Pipe.open());
            }
        } catch (IOException refused) {
            throw new IOException("error=24, Too many open files", refused);
        } finally {
            for (Pipe one : held) {
                one.source().close();
                one.sink().close();
            }
        }
    }
}
