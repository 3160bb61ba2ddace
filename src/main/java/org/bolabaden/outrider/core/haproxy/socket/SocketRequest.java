package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** One line and its response, on a connection of their own. Confined to the thread that asks. */
final class SocketRequest {
    // This size holds the statistics of 20,000 servers.
    private static final int MAX_RESPONSE = 32 << 20;
    private static final int BYTES_PER_DEADLINE = 1 << 20;

    // The wait for a response goes in steps of this many nanoseconds. A step that takes more than twice as long shows
    // that this process stood still, as in a full collection, and that time is not held against HAProxy.
    private static final long MAX_WAIT = 100_000_000;

    private final SocketKind kind;
    private final String name;
    private final Duration deadline;
    private final ByteBuffer out;

    SocketRequest(SocketKind kind, String name, Duration deadline, String line) {
        this.kind = kind;
        this.name = name;
        this.deadline = deadline;
        this.out = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Takes over a connection whose response has not ended. */
    @FunctionalInterface
    interface Handover {
        void finish(SocketChannel channel, ByteBuffer unsent);
    }

    /**
     * Sends the line, and returns the response as {@link ResponseLineBuffer#lines} does.
     *
     * @param handover gets the connection if this fails after HAProxy has got any of the line
     */
    List<String> send(SocketAddress to, Handover handover) throws IOException {
        SocketChannel channel = to instanceof UnixDomainSocketAddress
                ? SocketChannel.open(StandardProtocolFamily.UNIX)
                : SocketChannel.open().setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        boolean ended = false;
        try (ReusedSelector selector = ReusedSelector.take()) {
            channel.configureBlocking(false);
            int first = channel.connect(to) ? write(channel) : SelectionKey.OP_CONNECT;
            List<String> response = receive(selector.register(channel, first));
            ended = true;
            return response;
        } finally {
            if (ended || out.position() == 0) {
                channel.close();
            } else {
                handover.finish(channel, out);
            }
        }
    }

    /** Writes as much as the socket takes, and returns what to wait for next. */
    private int write(SocketChannel channel) throws IOException {
        channel.write(out);
        if (out.hasRemaining()) {
            return SelectionKey.OP_WRITE;
        }
        // The master keeps the connection open until we close our side.
        if (kind == SocketKind.MASTER) {
            channel.shutdownOutput();
        }
        return SelectionKey.OP_READ;
    }

    private List<String> receive(SelectionKey key) throws IOException {
        SocketChannel channel = (SocketChannel) key.channel();
        ResponseLineBuffer response = new ResponseLineBuffer();
        long waited = 0;
        long polledAt = System.nanoTime();
        while (response.size() <= MAX_RESPONSE) {
            // Each MiB received extends the deadline: a long table takes time, but a peer that only drips bytes gains
            // nothing.
            await(key.selector(), deadline.toNanos() * (1 + response.size() / BYTES_PER_DEADLINE) - waited);
            long now = System.nanoTime();
            waited += Math.min(now - polledAt, 2 * MAX_WAIT);
            polledAt = now;
            if (key.selector().selectedKeys().isEmpty()) {
                continue;
            }
            if (key.isConnectable() && channel.finishConnect()) {
                key.interestOps(SelectionKey.OP_WRITE);
            } else if (key.isWritable()) {
                key.interestOps(write(channel));
            } else if (key.isReadable() && readsToTheEnd(channel, response)) {
                // HAProxy closes when it has answered the line.
                return response.lines();
            }
        }
        throw new Oversized(name + " sent more than " + (MAX_RESPONSE >> 20) + " MiB for one answer", response.lines());
    }

    /** Reads what has arrived, and returns true if the connection has ended. */
    private static boolean readsToTheEnd(SocketChannel channel, ResponseLineBuffer response) throws IOException {
        int read;
        do {
            read = channel.read(response.room());
        } while (read > 0 && response.size() <= MAX_RESPONSE);
        return read < 0;
    }

    private void await(Selector selector, long leftNanos) throws IOException {
        if (leftNanos <= 0) {
            throw late(name, deadline);
        }
        selector.selectedKeys().clear();
        selector.select(Math.ceilDiv(Math.min(leftNanos, MAX_WAIT), 1_000_000));
        if (Thread.currentThread().isInterrupted()) {
            throw interrupted(name);
        }
    }

    static SocketTimeoutException late(String name, Duration deadline) {
        return new SocketTimeoutException(name + " did not answer within " + deadline.toMillis() + " ms");
    }

    static InterruptedIOException interrupted(String name) {
        return new InterruptedIOException("interrupted while waiting for " + name);
    }

    /** Thrown when a response is too long to be kept. */
    static final class Oversized extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient List<String> beginning;

        Oversized(String message, List<String> beginning) {
            super(message);
            this.beginning = beginning;
        }

        /** Returns the lines that came before the limit. */
        List<String> beginning() {
            return beginning;
        }
    }
}
