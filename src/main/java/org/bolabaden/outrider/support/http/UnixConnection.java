package org.bolabaden.outrider.support.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.bolabaden.outrider.support.process.UnixAddress;

/** A connection over a UNIX socket. It waits with a selector, because such a channel has no timeouts of its own. */
public final class UnixConnection implements BlockingConnection {
    private final SocketChannel channel;
    private final Selector selector;
    private final int timeoutMillis;

    private UnixConnection(SocketChannel channel, Selector selector, int timeoutMillis) {
        this.channel = channel;
        this.selector = selector;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Connects to the socket.
     *
     * @param timeoutMillis how long to wait for each piece of the response; 0 means no limit
     */
    public static UnixConnection open(Path socket, int timeoutMillis) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try (UnixAddress address = UnixAddress.of(socket)) {
            // Connect without blocking, so as not to wait for a listener whose queue is full.
            channel.configureBlocking(false);
            if (!channel.connect(address.address()) && !channel.finishConnect()) {
                throw new SocketTimeoutException("Connect timed out");
            }
            return new UnixConnection(channel, Selector.open(), timeoutMillis);
        } catch (IOException | RuntimeException refused) {
            channel.close();
            throw refused;
        }
    }

    @Override
    public int read(byte[] into) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(into);
        int read = channel.read(buffer);
        while (read == 0) {
            await(SelectionKey.OP_READ, "Read timed out");
            read = channel.read(buffer);
        }
        return read;
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            if (channel.write(buffer) == 0) {
                await(SelectionKey.OP_WRITE, "Write timed out");
            }
        }
    }

    private void await(int operation, String tooLate) throws IOException {
        channel.register(selector, operation);
        int ready = selector.select(timeoutMillis);
        selector.selectedKeys().clear();
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        if (ready == 0) {
            throw new SocketTimeoutException(tooLate);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
        selector.close();
    }
}
