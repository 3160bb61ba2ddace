package org.bolabaden.outrider.core.health.probe.socket;

import static org.bolabaden.outrider.core.health.probe.socket.EpollSocketSelector.ARGUMENT;
import static org.bolabaden.outrider.core.health.probe.socket.EpollSocketSelector.EPOLLIN;
import static org.bolabaden.outrider.core.health.probe.socket.EpollSocketSelector.EPOLLOUT;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/**
 * A socket of {@link EpollSocketSelector}. It counts as ready from an epoll event until a call says that it would
 * block.
 */
final class EpollSocket implements CheckSocket {

    private static final int SYS_SOCKET = 41;
    private static final int SYS_CONNECT = 42;
    private static final int SYS_SENDTO = 44;
    private static final int SYS_RECVFROM = 45;
    private static final int SYS_GETSOCKNAME = 51;
    private static final int SYS_SETSOCKOPT = 54;
    private static final int SYS_GETSOCKOPT = 55;
    private static final short AF_INET = 2;
    private static final short AF_INET6 = 10;
    private static final int SOCK_STREAM = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOL_SOCKET = 1;
    private static final int SO_ERROR = 4;
    private static final int SO_LINGER = 13;
    private static final int SOL_TCP = 6;
    private static final int TCP_NODELAY = 1;
    private static final int TCP_QUICKACK = 12;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int EPOLLERR_OR_HUP = 8 | 16;

    // struct sockaddr_in6: family, port, flow, address, scope. In sockaddr_in the address follows the port.
    private static final int ADDRESS_BYTES = 28;
    private static final int MAX_BYTES = SystemCalls.MEMORY_BYTES - ARGUMENT;

    final int descriptor;
    final int serial;
    private final EpollSocketSelector selector;
    private final SystemCalls calls;
    private final ByteBuffer memory;
    private final long argument;
    private final InetSocketAddress peer;
    private final boolean ipv6;
    private final boolean datagrams;
    private @Nullable Runnable then;
    private int awaited;
    private int ready;
    private boolean queued;
    private boolean closed;

    EpollSocket(EpollSocketSelector selector, SystemCalls calls, InetSocketAddress peer, boolean datagrams, int serial)
            throws IOException {
        this.selector = selector;
        this.calls = calls;
        this.memory = calls.memory();
        this.argument = calls.address() + ARGUMENT;
        this.peer = peer;
        this.ipv6 = peer.getAddress() instanceof Inet6Address;
        this.datagrams = datagrams;
        this.serial = serial;
        int type = (datagrams ? SOCK_DGRAM : SOCK_STREAM) | EpollSocketSelector.NONBLOCK_CLOEXEC;
        int result = calls.call(SYS_SOCKET, ipv6 ? AF_INET6 : AF_INET, type, 0, 0, 0);
        if (result == Errno.EAFNOSUPPORT) {
            throw new UnsupportedOperationException("this machine has no IPv6");
        }
        this.descriptor = Errno.checked(result);
    }

    /**
     * Returns the memory for system calls. It throws after close, when the memory may be freed and the descriptor
     * reused.
     */
    private ByteBuffer memory() throws ClosedChannelException {
        if (closed) {
            throw new ClosedChannelException();
        }
        return memory;
    }

    @Override
    public void set(Flag option) throws IOException {
        switch (option) {
            case RESET_ON_CLOSE -> Errno.checked(set(SOL_SOCKET, SO_LINGER, 1));
            case NO_DELAY -> Errno.checked(set(SOL_TCP, TCP_NODELAY, 1));
            case DELAY_ACKNOWLEDGEMENT -> set(SOL_TCP, TCP_QUICKACK, 0);
        }
    }

    /** Sets a socket option. The second int is the seconds of {@code struct linger}, which other options ignore. */
    private int set(int level, int name, int value) throws IOException {
        memory().putInt(ARGUMENT, value).putInt(ARGUMENT + 4, 0);
        return calls.call(SYS_SETSOCKOPT, descriptor, level, name, argument, 2L * Integer.BYTES);
    }

    @Override
    public boolean connect() throws IOException {
        memory().putShort(ARGUMENT, ipv6 ? AF_INET6 : AF_INET)
                .putShort(ARGUMENT + 2, Short.reverseBytes((short) peer.getPort()))
                .putInt(ARGUMENT + 4, 0)
                .putLong(ARGUMENT + 8, 0)
                .put(ARGUMENT + (ipv6 ? 8 : 4), peer.getAddress().getAddress())
                .putInt(ARGUMENT + 24, peer.getAddress() instanceof Inet6Address scoped ? scoped.getScopeId() : 0);
        int result = calls.call(SYS_CONNECT, descriptor, argument, ADDRESS_BYTES, 0, 0);
        return result != Errno.EINPROGRESS && result != Errno.EALREADY && Errno.checked(result, datagrams) == 0;
    }

    @Override
    public boolean finishConnect() throws IOException {
        if (then == null) {
            // The socket is not registered with epoll yet. A second connect makes Linux report how the first one went.
            return connect();
        }
        if ((ready & EPOLLERR_OR_HUP) != 0) {
            memory().putInt(ARGUMENT + 4, Integer.BYTES);
            Errno.checked(calls.call(SYS_GETSOCKOPT, descriptor, SOL_SOCKET, SO_ERROR, argument, argument + 4));
            int error = memory.getInt(ARGUMENT);
            Errno.checked(error == 0 ? Errno.ENOTCONN : -error);
        }
        return (ready & EPOLLOUT) != 0;
    }

    @Override
    public InetSocketAddress localAddress() throws IOException {
        memory().putInt(ARGUMENT + ADDRESS_BYTES, ADDRESS_BYTES);
        Errno.checked(calls.call(SYS_GETSOCKNAME, descriptor, argument, argument + ADDRESS_BYTES, 0, 0));
        byte[] address = new byte[ipv6 ? 16 : 4];
        memory.get(ARGUMENT + (ipv6 ? 8 : 4), address);
        return new InetSocketAddress(
                InetAddress.getByAddress(address),
                Short.toUnsignedInt(Short.reverseBytes(memory.getShort(ARGUMENT + 2))));
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        ByteBuffer received = memory();
        if (!into.hasRemaining()) {
            return 0;
        }
        int result = calls.call(SYS_RECVFROM, descriptor, argument, Math.min(into.remaining(), MAX_BYTES), 0, 0);
        int read = moved(result, EPOLLIN);
        into.put(into.position(), received, ARGUMENT, read).position(into.position() + read);
        return result == 0 && !datagrams ? -1 : read;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int length = Math.min(from.remaining(), MAX_BYTES);
        memory().put(ARGUMENT, from, from.position(), length);
        int written = moved(calls.call(SYS_SENDTO, descriptor, argument, length, MSG_NOSIGNAL, 0), EPOLLOUT);
        from.position(from.position() + written);
        return written;
    }

    private int moved(int result, int direction) throws IOException {
        if (result == Errno.EAGAIN) {
            ready &= ~direction;
            return 0;
        }
        return Errno.checked(result, datagrams);
    }

    @Override
    public void await(Readiness readiness, Runnable next) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        if (then == null) {
            selector.watch(descriptor, serial, EPOLLIN | EPOLLOUT);
        }
        then = next;
        awaited = switch (readiness) {
            case NOTHING -> 0;
            case READABLE -> EPOLLIN;
            case CONNECTED, WRITABLE -> EPOLLOUT;
        };
        enqueueIfReady();
    }

    /** Records epoll's events for this socket. An error makes it ready both ways, so that the next call reports it. */
    void became(int events) {
        ready |= (events & EPOLLERR_OR_HUP) == 0 ? events : events | EPOLLIN | EPOLLOUT;
        enqueueIfReady();
    }

    /** Runs the waiting action if the socket is still ready for it. */
    void run() {
        queued = false;
        if ((ready & awaited) != 0 && then != null) {
            then.run();
            enqueueIfReady();
        }
    }

    private void enqueueIfReady() {
        if (!queued && (ready & awaited) != 0) {
            queued = true;
            selector.enqueue(this);
        }
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            awaited = 0;
            selector.forget(this);
            calls.call(EpollSocketSelector.SYS_CLOSE, descriptor, 0, 0, 0, 0);
        }
    }
}
