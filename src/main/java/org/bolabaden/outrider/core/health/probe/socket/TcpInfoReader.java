package org.bolabaden.outrider.core.health.probe.socket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks Linux about the TCP connections of this network namespace, as {@code ss --info} does. It needs no privilege. The
 * layouts are those of sock_diag(7) and of {@code struct tcp_info}.
 */
public final class TcpInfoReader {
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int AF_NETLINK = 16;
    private static final int SOCK_DGRAM = 2;
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short REQUEST_DUMP = 0x301;
    private static final byte IPPROTO_TCP = 6;
    private static final int INET_DIAG_INFO = 2;
    private static final int ESTABLISHED = 1;

    // The sizes of nlmsghdr, inet_diag_req_v2, inet_diag_msg and the header of an attribute.
    private static final int HEADER = 16;
    private static final int REQUEST = 56;
    private static final int SOCKET = 72;
    private static final int ATTRIBUTE = 4;

    // Offsets in inet_diag_msg.

    private static final int REMOTE_PORT = 6;
    private static final int REMOTE_ADDRESS = 24;
    private static final int UNREAD = 56;
    private static final int INODE = 68;

    // Offsets in tcp_info. Linux has the last two since 4.6.
    private static final int LAST_DATA_SENT = 44;
    private static final int LAST_DATA_RECEIVED = 52;
    private static final int LAST_ACK_RECEIVED = 56;
    private static final int DATA_SEGMENTS_IN = 152;
    private static final int DATA_SEGMENTS_OUT = 156;

    private final SystemCalls calls;
    private final SystemCallNumbers numbers = SystemCallNumbers.ofThisMachine().orElseThrow();
    private final Set<InetSocketAddress> servers;
    private final Set<Long> leftOut;
    private final List<TcpConnectionIdleTimes> found = new ArrayList<>();

    private TcpInfoReader(SystemCalls calls, Set<InetSocketAddress> servers, Set<Long> leftOut) {
        this.leftOut = leftOut;
        this.calls = calls;
        this.servers = servers;
    }

    /**
     * Returns the established connections to these servers, but for the sockets with those inodes. Takes some
     * milliseconds.
     *
     * @throws IOException if the kernel does not tell, or this program makes no system calls on this processor
     */
    public static List<TcpConnectionIdleTimes> to(Set<InetSocketAddress> servers, Set<Long> leftOut)
            throws IOException {

        SystemCalls calls = SystemCalls.ofThisMachine()
                .orElseThrow(() ->
                        new IOException("TCP connection statistics are available only on Linux for x86-64 and arm64"));
        try {
            return new TcpInfoReader(calls, servers, leftOut).read();
        } finally {
            calls.free();
        }
    }

    /** Returns the connections of all other processes to these servers, and so none of Outrider's own checks. */
    public static List<TcpConnectionIdleTimes> ofOthersTo(Set<InetSocketAddress> servers) throws IOException {
        if (servers.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return to(
                    servers,
                    descriptors
                            .flatMap(descriptor -> socketInode(descriptor).stream())
                            .collect(Collectors.toSet()));
        }
    }

    private static Optional<Long> socketInode(Path descriptor) {
        try {
            return Optional.of(Files.readSymbolicLink(descriptor).toString())
                    .filter(link -> link.startsWith("socket:"))
                    .map(link -> Long.valueOf(link.replaceAll("\\D", "")));
        } catch (IOException closedMeanwhile) {
            return Optional.empty();
        }
    }

    private List<TcpConnectionIdleTimes> read() throws IOException {
        int socket = Errno.checked(calls.call(
                numbers.socket(),
                AF_NETLINK,
                SOCK_DGRAM | EpollSocketSelector.NONBLOCK_CLOEXEC,
                NETLINK_SOCK_DIAG,
                0,
                0));
        try {
            dump(socket, AF_INET);
            // A socket of IPv6 may also be connected to an address of IPv4.
            dump(socket, AF_INET6);
            return found;
        } finally {
            calls.call(numbers.close(), socket, 0, 0, 0, 0);
        }
    }

    // The kernel makes each part of its response during the call that reads it, so no read has to wait.
    private void dump(int socket, int family) throws IOException {
        calls.memory().put(0, request(family));
        Errno.checked(calls.await(numbers.write(), socket, calls.address(), HEADER + REQUEST, 0));
        boolean more = true;
        while (more) {
            more = take(
                    Errno.checked(calls.await(numbers.read(), socket, calls.address(), SystemCalls.MEMORY_BYTES, 0)));
        }
    }

    private static byte[] request(int family) {
        return ByteBuffer.allocate(HEADER + REQUEST)
                .order(ByteOrder.nativeOrder())
                .putInt(HEADER + REQUEST)
                .putShort(SOCK_DIAG_BY_FAMILY)
                .putShort(REQUEST_DUMP)
                .position(HEADER)
                .put((byte) family)
                .put(IPPROTO_TCP)
                .put((byte) (1 << (INET_DIAG_INFO - 1)))
                .put((byte) 0)
                .putInt(1 << ESTABLISHED)
                .array();
    }

    /** Takes the messages of one part of the response, and returns true if more parts follow. */
    private boolean take(int length) throws IOException {
        ByteBuffer memory = calls.memory();
        for (int at = 0; at < length; at += aligned(memory.getInt(at))) {
            if (memory.getShort(at + Integer.BYTES) != SOCK_DIAG_BY_FAMILY) {
                // The last message has 0 or a negated error number, whether it is NLMSG_DONE or NLMSG_ERROR.
                Errno.checked(memory.getInt(at + HEADER));
                return false;
            }
            takeSocket(memory.slice(at + HEADER, memory.getInt(at) - HEADER).order(ByteOrder.nativeOrder()));
        }
        return length > 0;
    }

    private void takeSocket(ByteBuffer socket) throws IOException {
        byte[] address = new byte[socket.get(0) == AF_INET ? 4 : 16];
        socket.get(REMOTE_ADDRESS, address);

        InetSocketAddress server = new InetSocketAddress(InetAddress.getByAddress(address), port(socket, REMOTE_PORT));
        if (!servers.contains(server) || leftOut.contains(Integer.toUnsignedLong(socket.getInt(INODE)))) {
            return;
        }
        for (int at = SOCKET; at < socket.limit(); at += aligned(socket.getShort(at))) {
            if (socket.getShort(at + Short.BYTES) == INET_DIAG_INFO
                    && socket.getShort(at) > ATTRIBUTE + DATA_SEGMENTS_OUT) {
                found.add(activity(server, socket, at + ATTRIBUTE));
            }
        }
    }

    private static int port(ByteBuffer socket, int at) {
        return Short.toUnsignedInt(
                socket.duplicate().order(ByteOrder.BIG_ENDIAN).getShort(at));
    }

    private static TcpConnectionIdleTimes activity(InetSocketAddress server, ByteBuffer socket, int info) {
        return new TcpConnectionIdleTimes(
                server,
                socket.getInt(info + DATA_SEGMENTS_OUT) == 0
                        ? Optional.empty()
                        : Optional.of(millis(socket, info + LAST_DATA_SENT)),
                socket.getInt(info + DATA_SEGMENTS_IN) == 0
                        ? Optional.empty()
                        : Optional.of(millis(socket, info + LAST_DATA_RECEIVED)),
                millis(socket, info + LAST_ACK_RECEIVED),
                socket.getInt(UNREAD) != 0);
    }

    // The kernel reads its clock before the socket, so traffic in between gives a time just below zero.
    private static Duration millis(ByteBuffer socket, int at) {
        return Duration.ofMillis(Math.max(0, socket.getInt(at)));
    }

    private static int aligned(int length) {
        return (length + 3) & ~3;
    }
}
