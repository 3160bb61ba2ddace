package org.bolabaden.outrider.core.health.probe.socket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Check sockets that use Linux's system calls directly. A socket is registered with epoll once, edge-triggered and for
 * both directions, and leaves it by being closed. Each socket remembers what it is ready for.
 */
final class EpollSocketSelector implements CheckSocketSelector {

    static final int SYS_CLOSE = 3;
    static final int NONBLOCK_CLOEXEC = 0x800 | 0x80000;
    static final int EPOLLIN = 1;
    static final int EPOLLOUT = 4;

    /**
     * The offset in native memory at which a system call's argument is placed. The bytes before it hold the number that
     * {@link #wakeup} writes.
     */
    static final int ARGUMENT = 8;

    private static final int SYS_WRITE = 1;
    private static final int SYS_EPOLL_WAIT = 232;
    private static final int SYS_EPOLL_CTL = 233;
    private static final int SYS_EVENTFD2 = 290;
    private static final int SYS_EPOLL_CREATE1 = 291;
    private static final int CLOEXEC = 0x80000;
    private static final int EPOLL_CTL_ADD = 1;
    private static final int EPOLLET = 1 << 31;

    // struct epoll_event: the events, and as our data a descriptor and the serial number of its socket.
    private static final int EVENT_BYTES = 12;
    private static final int MAX_EVENTS = (SystemCalls.MEMORY_BYTES - ARGUMENT) / EVENT_BYTES;

    private final SystemCalls calls;
    private final int epoll;
    private final int waker;
    private final Queue<EpollSocket> ready = new ArrayDeque<>();
    private @Nullable EpollSocket[] byDescriptor = new EpollSocket[256];
    private int opened;
    private boolean closed;

    EpollSocketSelector(SystemCalls calls) throws IOException {
        this.calls = calls;
        calls.memory().putLong(0, 1);
        epoll = calls.call(SYS_EPOLL_CREATE1, CLOEXEC, 0, 0, 0, 0);
        waker = calls.call(SYS_EVENTFD2, 0, NONBLOCK_CLOEXEC, 0, 0, 0);
        try {
            Errno.checked(epoll);
            // The eventfd need not be read: edge-triggered epoll reports each write to it anyway.
            watch(Errno.checked(waker), 0, EPOLLIN);
            // A first socket is opened now, because on a JVM loading its classes takes descriptors too.
            socket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), false)
                    .close();
        } catch (IOException refused) {
            close();
            throw refused;
        }
    }

    @Override
    public CheckSocket socket(InetSocketAddress peer, boolean datagrams) throws IOException {
        EpollSocket socket = new EpollSocket(this, calls, peer, datagrams, ++opened);
        if (socket.descriptor >= byDescriptor.length) {
            byDescriptor = Arrays.copyOf(byDescriptor, 2 * socket.descriptor);
        }
        byDescriptor[socket.descriptor] = socket;
        return socket;
    }

    void watch(int descriptor, int serial, int events) throws IOException {
        calls.memory()
                .putInt(ARGUMENT, events | EPOLLET)
                .putInt(ARGUMENT + 4, descriptor)
                .putInt(ARGUMENT + 8, serial);
        Errno.checked(calls.call(SYS_EPOLL_CTL, epoll, EPOLL_CTL_ADD, descriptor, calls.address() + ARGUMENT, 0));
    }

    void forget(EpollSocket socket) {
        byDescriptor[socket.descriptor] = null;
    }

    void enqueue(EpollSocket socket) {
        ready.add(socket);
    }

    @Override
    public void select(long millis) throws IOException {
        int result = calls.await(
                SYS_EPOLL_WAIT, epoll, calls.address() + ARGUMENT, MAX_EVENTS, ready.isEmpty() ? millis : 0);
        if (result == Errno.EINTR) {
            // After an interruption, as by SIGSTOP and SIGCONT, events are fetched before the caller looks at its
            // deadlines.
            result = calls.call(SYS_EPOLL_WAIT, epoll, calls.address() + ARGUMENT, MAX_EVENTS, 0, 0);
        }
        ByteBuffer events = calls.memory();
        int end = ARGUMENT + Errno.checked(result) * EVENT_BYTES;
        for (int at = ARGUMENT; at < end; at += EVENT_BYTES) {
            int descriptor = events.getInt(at + 4);
            EpollSocket socket = descriptor < byDescriptor.length ? byDescriptor[descriptor] : null;
            // The serial number is compared, because a child process keeps closed sockets in epoll until its exec,
            // while their descriptors are already reused.
            if (socket != null && socket.serial == events.getInt(at + 8)) {
                socket.became(events.getInt(at));
            }
        }
        // Each ready socket runs once, so that a peer that floods us cannot keep the loop from other checks.
        for (int left = ready.size(); left > 0; left--) {
            ready.remove().run();
        }
    }

    @Override
    public synchronized void wakeup() {
        if (!closed) {
            calls.call(SYS_WRITE, waker, calls.address(), Long.BYTES, 0, 0);
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        for (EpollSocket socket : byDescriptor) {
            if (socket != null) {
                socket.close();
            }
        }
        calls.call(SYS_CLOSE, waker, 0, 0, 0, 0);
        calls.call(SYS_CLOSE, epoll, 0, 0, 0, 0);
        calls.free();
    }
}
