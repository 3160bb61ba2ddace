package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * A response for which no caller waits any more. A thread of its own reads it to the end and drops it, because HAProxy
 * 3.2 crashes when a client hangs up in the middle of {@code show servers state}. Safe for use by several threads.
 */
final class LateResponse {
    // A peer that sends this much is not HAProxy.
    private static final long MAX_BYTES = 1L << 30;
    private static final int CHUNK = 16_384;
    private static final long STEP_MILLIS = 100;
    // HAProxy may never answer a line that met a reload. One that has answered a later line has this long to go on.
    private static final Duration LOST_AFTER = Duration.ofSeconds(30);

    private final SocketChannel channel;
    private final ByteBuffer unsent;
    private volatile long activeAt = System.nanoTime();
    private volatile boolean overtaken;
    private volatile boolean givenUp;
    private volatile boolean ended;

    private LateResponse(SocketChannel channel, ByteBuffer unsent) {
        this.channel = channel;
        this.unsent = unsent;
    }

    /** Sends the rest of the line, reads the response, and closes the channel, all in the background. */
    static LateResponse finish(SocketChannel channel, ByteBuffer unsent) {
        LateResponse response = new LateResponse(channel, unsent);
        OpenResponses.begin();
        Thread.ofVirtual().name("haproxy-late-answer").start(response::run);
        return response;
    }

    boolean hasEnded() {
        return ended || givenUp;
    }

    /** Returns true if HAProxy has answered a later line, and so does not stand still. */
    boolean isOvertaken() {
        return overtaken;
    }

    void overtake() {
        if (!overtaken) {
            activeAt = System.nanoTime();
            overtaken = true;
        }
    }

    boolean isSilentFor(Duration time) {
        return System.nanoTime() - activeAt > time.toNanos();
    }

    void giveUp() {
        givenUp = true;
    }

    private void run() {
        try (channel;
                Selector selector = Selector.open()) {
            SelectionKey key = channel.register(selector, SelectionKey.OP_WRITE);
            while (unsent.hasRemaining() && isAwaited()) {
                selector.select(_ -> {}, STEP_MILLIS);
                channel.write(unsent);
            }
            // This is no hang-up. It makes the master, and a worker with a prompt, close after the response.
            channel.shutdownOutput();
            key.interestOps(SelectionKey.OP_READ);
            drop(selector);
        } catch (IOException ignored) {
            // HAProxy has ended the connection.
        } finally {
            ended = true;
            OpenResponses.end();
        }
    }

    private void drop(Selector selector) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
        long total = 0;
        while (total < MAX_BYTES && isAwaited()) {
            int count = channel.read(chunk.clear());
            if (count < 0) {
                return;
            }
            if (count == 0) {
                selector.select(_ -> {}, STEP_MILLIS);
            } else {
                total += count;
                activeAt = System.nanoTime();
            }
        }
    }

    private boolean isAwaited() {
        return !givenUp && !(overtaken && isSilentFor(LOST_AFTER));
    }
}
