package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;

/** A non-blocking connection to a backend, as a prober needs it: bytes in, bytes out. */
sealed interface Connection permits Connection.Plain, TlsConnection {
    /**
     * Reads the bytes that have arrived.
     *
     * @param into must have {@link TlsConnection#MAX_READ} bytes of space
     * @return 0: nothing yet; -1: the peer closed its side
     */
    int read(ByteBuffer into) throws IOException;

    /** Writes what fits. If it returns false, call it again when the channel is writable, even with an empty buffer. */
    boolean write(ByteBuffer from) throws IOException;

    /** A connection without TLS. Over UDP, each read or write is one datagram. */
    record Plain(ByteChannel channel) implements Connection {
        @Override
        public int read(ByteBuffer into) throws IOException {
            return channel.read(into);
        }

        @Override
        public boolean write(ByteBuffer from) throws IOException {
            channel.write(from);
            return !from.hasRemaining();
        }
    }
}
