package org.bolabaden.outrider.core.health.probe.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;

/**
 * A socket of TCP or UDP that never blocks, and fails with the exceptions of the JDK's channels. Confined to the thread
 * that selects.
 */
public interface CheckSocket extends ByteChannel {

    /** The options of a TCP socket, which are set before it connects. */
    enum Flag {
        /** Sets {@code SO_LINGER} to 0, so that closing sends a reset. */
        RESET_ON_CLOSE,
        /** Turns {@code TCP_QUICKACK} off, where the system has it. */
        DELAY_ACKNOWLEDGEMENT,
        /** Sets {@code TCP_NODELAY}. */
        NO_DELAY
    }

    /** What a socket can wait for. */
    enum Readiness {
        NOTHING,
        CONNECTED,
        READABLE,
        WRITABLE
    }

    void set(Flag option) throws IOException;

    /** Begins to connect to its peer; false: await {@link Readiness#CONNECTED}, then {@link #finishConnect}. */
    boolean connect() throws IOException;

    /** Returns true if the socket is connected by now. It may be called before any {@link #await}. */
    boolean finishConnect() throws IOException;

    /** Makes each {@link CheckSocketSelector#select} run the action for as long as the socket has that readiness. */
    void await(Readiness readiness, Runnable then) throws IOException;

    InetSocketAddress localAddress() throws IOException;
}
