package org.bolabaden.outrider.core.haproxy;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;

/**
 * Asks HAProxy on behalf of a test. The product's deadline of a second is too short for an observer on a busy machine.
 */
public final class PatientSocket {
    private static final Duration LONGEST = Duration.ofSeconds(32);

    private PatientSocket() {}

    /** Requests that change nothing in HAProxy. */
    interface Reading<T> {
        T from(RuntimeSocket socket) throws IOException;
    }

    /**
     * Repeats a reading that timed out, each time with twice the deadline: HAProxy may never answer one that met a
     * reload.
     */
    static <T> T read(String address, Reading<T> reading) throws IOException {
        for (Duration deadline = RuntimeSocket.DEFAULT_DEADLINE; ; deadline = deadline.multipliedBy(2)) {
            try {
                return reading.from(new RuntimeSocket(address, deadline));
            } catch (SocketTimeoutException late) {
                if (deadline.compareTo(LONGEST) >= 0) {
                    throw late;
                }
            }
        }
    }

    /** Returns the response to one command. Only a {@code show} command is ever repeated. */
    public static String ask(String address, String command) throws IOException {
        return command.startsWith("show ")
                ? read(address, socket -> socket.ask(command).getFirst())
                : new RuntimeSocket(address, LONGEST).ask(command).getFirst();
    }
}
