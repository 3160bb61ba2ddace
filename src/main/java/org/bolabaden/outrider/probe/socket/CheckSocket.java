package org.bolabaden.outrider.probe.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;

/**
 * A socket of TCP or UDP that never blocks, and fails with the exceptions of the JDK's channels. Confined to the thread that
 * selects.
 */
public interface CheckSocket extends ByteChannel {

    /** Of TCP, before it connects. */
    enum Flag {
        /** {@code SO_LINGER} 0. */
        RESET_ON_CLOSE,
        /** {@code TCP_QUICKACK} off, where the system has it. */
        DELAY_ACKNOWLEDGEMENT,
        /** {@code TCP_NODELAY}. */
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

    /** Whether it is connected by now. May be asked before anything is awaited. */
    boolean finishConnect() throws IOException;

    /** Has each {@link CheckSockets#select} run that, for as long as the socket is ready so. */
    void await(Readiness readiness, Runnable then) throws IOException;

    InetSocketAddress localAddress() throws IOException;
}
