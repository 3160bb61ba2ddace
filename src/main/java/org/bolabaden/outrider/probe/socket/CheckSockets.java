package org.bolabaden.outrider.probe.socket;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** The sockets of one thread, and its waiting for them. */
public interface CheckSockets extends Closeable {

    /** By Linux's own calls where they are to be had, else, and with {@code -Doutrider.sockets=jdk}, by the JDK's channels. */
    static CheckSockets open() throws IOException {
        Optional<SystemCalls> calls =
                "jdk".equals(System.getProperty("outrider.sockets")) ? Optional.empty() : SystemCalls.ofThisMachine();
        return calls.isPresent() ? new EpollSockets(calls.get()) : new ChannelSockets();
    }

    /**
     * One for that peer, not connected yet.
     *
     * @throws UnsupportedOperationException for an IPv6 address on a machine without IPv6
     */
    CheckSocket socket(InetSocketAddress peer, boolean datagrams) throws IOException;

    /** Waits until a socket is ready, at most so long, and runs what each that is ready was given. */
    void select(long millis) throws IOException;

    /** Any thread: ends the wait, or the next one. */
    void wakeup();
}
