package org.bolabaden.outrider.support.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.bolabaden.outrider.support.process.UnixAddress;

/**
 * The two streams of a UNIX socket. It waits with a selector, because such a channel has no timeouts of its own.
 * HttpClient's socket ignores the time limit of its connect, and so waits for ever for a listener whose queue is full.
 */
public final class UnixSocket extends Socket {
    private final SocketChannel channel;
    private final Selector selector;
    private final int timeoutMillis;

    private UnixSocket(SocketChannel channel, Selector selector, int timeoutMillis) {
        this.channel = channel;
        this.selector = selector;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Connects to the socket.
     *
     * @param timeoutMillis how long to wait for each piece of the response; 0 means no limit
     */
    public static UnixSocket open(Path socket, int timeoutMillis) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try (UnixAddress address = UnixAddress.of(socket)) {
            // Connect without blocking, so as not to wait for a listener whose queue is full.
            channel.configureBlocking(false);
            if (!channel.connect(address.address()) && !channel.finishConnect()) {
                throw new SocketTimeoutException("Connect timed out");
            }
            return new UnixSocket(channel, Selector.open(), timeoutMillis);
        } catch (IOException | RuntimeException refused) {
            channel.close();
            throw refused;
        }
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                ByteBuffer buffer = ByteBuffer.wrap(into, offset, length);
                int read = channel.read(buffer);
                while (read == 0 && length > 0) {
                    await(SelectionKey.OP_READ, "Read timed out");
                    read = channel.read(buffer);
                }
                return read;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int octet) throws IOException {
                write(new byte[] {(byte) octet}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
                while (buffer.hasRemaining()) {
                    if (channel.write(buffer) == 0) {
                        await(SelectionKey.OP_WRITE, "Write timed out");
                    }
                }
            }
        };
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
