package org.bolabaden.outrider.core.health.probe.socket;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Creates the check sockets of one thread, and waits until they are ready. */
public interface CheckSocketSelector extends Closeable {

    /** Uses Linux's system calls on x86-64; else, and with {@code -Doutrider.sockets=jdk}, the JDK's channels. */
    static CheckSocketSelector open() throws IOException {
        boolean direct = !"jdk".equals(System.getProperty("outrider.sockets"))
                && SystemCallNumbers.ofThisMachine().equals(Optional.of(SystemCallNumbers.X86_64));
        Optional<SystemCalls> calls = direct ? SystemCalls.ofThisMachine() : Optional.empty();
        return calls.isPresent() ? new EpollSocketSelector(calls.get()) : new NioSocketSelector();
    }

    /**
     * Creates an unconnected socket for the peer.
     *
     * @throws UnsupportedOperationException for an IPv6 address on a machine without IPv6
     */
    CheckSocket socket(InetSocketAddress peer, boolean datagrams) throws IOException;

    /** Waits up to the given time until a socket is ready, and runs the action of each ready socket. */
    void select(long millis) throws IOException;

    /** Ends the current wait in {@link #select}, or else the next one. Any thread may call it. */
    void wakeup();
}
