package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;

/**
 * Tries how many connections HAProxy's runtime socket takes at once. No command shows {@code stats maxconn} or the
 * socket's own {@code maxconn}, and a connection over the limit just waits. So the socket counts as full if a new
 * connection stays unanswered while the first one is answered again and again. That tells it from a slow HAProxy in
 * some 50 ms.
 */
final class SocketMaxconnProbe implements AutoCloseable {
    private static final int ROUNDS = 10;
    private static final Duration ROUND = Duration.ofMillis(5);

    private final List<SocketChannel> open = new ArrayList<>();

    private SocketMaxconnProbe() {}

    static boolean areFree(Path socket, int desired) throws IOException {
        try (SocketMaxconnProbe slots = new SocketMaxconnProbe()) {
            awaitPrompt(slots.connect(socket));
            for (int taken = 1; taken < desired; taken++) {
                if (!slots.isAccepted(slots.connect(socket))) {
                    return false;
                }
            }
            return true;
        }
    }

    private SocketChannel connect(Path socket) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        open.add(channel);
        channel.configureBlocking(false);
        if (!channel.connect(UnixDomainSocketAddress.of(socket))) {
            throw new IOException(socket + " is not accepting connections");
        }
        channel.write(StandardCharsets.US_ASCII.encode("prompt\n"));
        return channel;
    }

    private boolean isAccepted(SocketChannel further) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            if (answers(further, ROUND)) {
                return true;
            }
            open.getFirst().write(StandardCharsets.US_ASCII.encode("show cli level\n"));
            awaitPrompt(open.getFirst());
        }
        return false;
    }

    private static void awaitPrompt(SocketChannel channel) throws IOException {
        if (!answers(channel, RuntimeSocket.DEFAULT_DEADLINE)) {
            throw new IOException("HAProxy's runtime socket did not answer");
        }
    }

    private static boolean answers(SocketChannel channel, Duration within) throws IOException {
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_READ);
            selector.select(within.toMillis());
        }
        return channel.read(ByteBuffer.allocate(256)) > 0;
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel channel : open) {
            channel.close();
        }
    }
}
