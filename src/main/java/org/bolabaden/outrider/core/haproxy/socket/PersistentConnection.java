package org.bolabaden.outrider.core.haproxy.socket;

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

/** A connection to HAProxy's runtime socket that stays open between commands. */
public final class PersistentConnection implements AutoCloseable {
    private static final String PROMPT = "\n> ";
    private static final int CHUNK = 16_384;

    private final SocketChannel channel;
    private boolean responsePending;

    public PersistentConnection() throws IOException {
        channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    }

    /** Connects, sends the commands, and returns all that HAProxy answers before it waits for more. */
    public String begin(Path socket, String commands) throws IOException {
        channel.configureBlocking(false);
        if (!channel.connect(UnixDomainSocketAddress.of(socket))) {
            throw new IOException(socket + " is not accepting connections");
        }
        send("prompt;" + commands);
        responsePending = true;
        long end = System.nanoTime() + RuntimeSocket.DEFAULT_DEADLINE.toNanos();
        StringBuilder response = new StringBuilder();
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_READ);
            while (response.indexOf(PROMPT, response.length() - PROMPT.length()) < 0) {
                long left = Duration.ofNanos(end - System.nanoTime()).toMillis();
                if (left <= 0 || selector.select(ready -> {}, left) == 0 || channel.read(chunk.clear()) < 0) {
                    throw new IOException(socket + " did not finish its answer");
                }
                response.append(StandardCharsets.ISO_8859_1.decode(chunk.flip()));
            }
        }
        responsePending = false;
        return response.toString();
    }

    /** Sends a line, and waits for no response. */
    public void send(String line) throws IOException {
        ByteBuffer out = StandardCharsets.US_ASCII.encode(line + "\n");
        channel.write(out);
        if (out.hasRemaining()) {
            throw new IOException("only part of a command could be written to HAProxy's runtime socket");
        }
    }

    /** Waits for HAProxy to end the connection, which another of its threads may do a moment after it was told to. */
    public void awaitEnd() throws IOException {
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_READ);
            selector.select(RuntimeSocket.DEFAULT_DEADLINE.toMillis());
        }
    }

    /** Returns true if HAProxy has neither answered the last line nor closed the connection. */
    public boolean isWaiting() {
        try {
            return channel.read(ByteBuffer.allocate(1)) == 0;
        } catch (IOException broken) {
            return false;
        }
    }

    /**
     * Closes the connection. A response that {@link #begin} has left unread is first read to its end, in the
     * background.
     */
    @Override
    public void close() {
        if (responsePending) {
            LateResponse.finish(channel, ByteBuffer.allocate(0));
            return;
        }
        try {
            channel.close();
        } catch (IOException ignored) {
            // The descriptor is released all the same.
        }
    }
}
