package org.bolabaden.outrider.core.health.probe.engine;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.bolabaden.outrider.core.health.probe.socket.CheckSocket;
import org.jspecify.annotations.Nullable;

/**
 * TLS over a non-blocking channel. The handshake asks for what it needs: to be called when the channel is readable or
 * writable, or to have a {@link #task} run off the loop (making the engine and verifying certificates take
 * milliseconds).
 *
 * <p>A hanging peer costs a small buffer: it grows only as records arrive that need it.
 */
final class TlsConnection implements Connection {
    /**
     * The buffer size that a read needs: more than a TLS record's plain text, and than the encrypted bytes held back.
     */
    static final int MAX_READ = 40 * 1024;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** What the handshake waits for. */
    enum Need {
        READABLE,
        WRITABLE,
        TASK,
        NOTHING_MORE
    }

    private final CheckSocket socket;
    private final Callable<SSLEngine> engines;
    private @Nullable SSLEngine engine;
    private @Nullable Exception engineFailure;
    private ByteBuffer encrypted = ByteBuffer.allocate(2048);
    private ByteBuffer unsent = NOTHING;

    TlsConnection(CheckSocket socket, Callable<SSLEngine> engines) {
        this.socket = socket;
        this.engines = engines;
    }

    /**
     * Does the work that {@link Need#TASK} asked for. Only this method may run on another thread, and no other
     * meanwhile.
     */
    void task() {
        SSLEngine started = engine;
        if (started == null) {
            try {
                engine = engines.call();
            } catch (Exception e) {
                engineFailure = e;
            }
            return;
        }
        for (Runnable task = started.getDelegatedTask(); task != null; task = started.getDelegatedTask()) {
            task.run();
        }
    }

    /**
     * Goes on with the handshake as far as possible.
     *
     * @param scratch a large buffer, free to use during the call
     */
    Need handshake(ByteBuffer scratch) throws IOException {
        if (engineFailure != null) {
            throw new SSLException("no TLS engine", engineFailure);
        }
        if (engine == null) {
            return Need.TASK;
        }
        boolean mayRead = true;
        while (flush()) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> {
                    return Need.TASK;
                }
                case NEED_WRAP -> wrap(NOTHING, scratch);
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    SSLEngineResult result = unwrap(scratch.clear());
                    if (advanced(result) || needsUs()) {
                        continue;
                    }
                    // Each iteration reads once, so that a peer that floods us cannot keep the loop from other checks.
                    if (!mayRead || fill() == 0) {
                        return Need.READABLE;
                    }
                    mayRead = false;
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    return Need.NOTHING_MORE;
                }
            }
        }
        return Need.WRITABLE;
    }

    /** Until when the peer's certificate is valid; to be asked after the handshake. */
    Optional<Instant> certificateExpiry() throws IOException {
        return engine().getSession().getPeerCertificates()[0] instanceof X509Certificate certificate
                ? Optional.of(certificate.getNotAfter().toInstant())
                : Optional.empty();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int start = into.position();
        boolean open = socket.read(makeRoom()) >= 0;
        SSLEngineResult result = unwrap(into);
        while (advanced(result)) {
            if (result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                // The peer has asked for a TLS key update, which must be answered.
                wrap(NOTHING, ByteBuffer.allocate(engine().getSession().getPacketBufferSize()));
            }
            result = unwrap(into);
        }
        int read = into.position() - start;
        return read == 0 && (!open || engine().isInboundDone()) ? -1 : read;
    }

    @Override
    public boolean write(ByteBuffer from) throws IOException {
        while (flush() && from.hasRemaining()) {
            int before = from.remaining();
            wrap(from, ByteBuffer.allocate(engine().getSession().getPacketBufferSize()));
            if (from.remaining() == before) {
                throw new SSLException("cannot send the health check's request: Java's TLS engine accepts no data");
            }
        }
        return !unsent.hasRemaining() && !from.hasRemaining();
    }

    private SSLEngine engine() {
        if (engine == null) {
            throw new IllegalStateException("no handshake yet");
        }
        return engine;
    }

    private int fill() throws IOException {
        int read = socket.read(makeRoom());
        if (read < 0) {
            throw new EOFException("closed during the TLS handshake");
        }
        return read;
    }

    private ByteBuffer makeRoom() {
        if (!encrypted.hasRemaining()) {
            int max = engine().getSession().getPacketBufferSize();
            ByteBuffer larger = ByteBuffer.allocate(Math.max(max, encrypted.capacity() + 1));
            encrypted = larger.put(encrypted.flip());
        }
        return encrypted;
    }

    /** Decrypts one TLS record, if a whole one has arrived. */
    private SSLEngineResult unwrap(ByteBuffer into) throws IOException {
        encrypted.flip();
        try {
            return engine().unwrap(encrypted, into);
        } finally {
            encrypted.compact();
        }
    }

    private static boolean advanced(SSLEngineResult result) {
        boolean moved = result.bytesConsumed() > 0 || result.bytesProduced() > 0;
        return moved && result.getStatus() == SSLEngineResult.Status.OK;
    }

    /** Returns true if the handshake's next step is ours, so that waiting for the peer would never end. */
    private boolean needsUs() {
        return switch (engine().getHandshakeStatus()) {
            case NEED_TASK, NEED_WRAP, FINISHED, NOT_HANDSHAKING -> true;
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> false;
        };
    }

    private void wrap(ByteBuffer from, ByteBuffer scratch) throws IOException {
        SSLEngineResult result = engine().wrap(from, scratch.clear());
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            throw new SSLException("cannot encrypt: " + result.getStatus());
        }
        scratch.flip();
        socket.write(scratch);
        unsent = scratch.hasRemaining()
                ? ByteBuffer.allocate(scratch.remaining()).put(scratch).flip()
                : NOTHING;
    }

    private boolean flush() throws IOException {
        if (unsent.hasRemaining()) {
            socket.write(unsent);
        }
        return !unsent.hasRemaining();
    }
}
