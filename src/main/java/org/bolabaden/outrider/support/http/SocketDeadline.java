package org.bolabaden.outrider.support.http;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hc.core5.io.Closer;
import org.bolabaden.outrider.support.time.Deadline;

/** Ends a conversation at a deadline. A socket's own timeout covers neither writing nor a server that sends byte by byte. */
public final class SocketDeadline {
    private SocketDeadline() {}

    /** What is said over the socket. */
    public interface Conversation<T> {
        T run() throws IOException;
    }

    /**
     * Runs the conversation, and closes the socket if it lasts too long.
     *
     * @param plain the socket below TLS, whose closing never waits
     * @throws SocketTimeoutException if that has made it fail
     */
    public static <T> T within(Deadline deadline, Socket plain, Conversation<T> conversation) throws IOException {
        CompletableFuture<Boolean> late = new CompletableFuture<>();
        var _ = late.completeOnTimeout(true, deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)
                .thenRun(() -> Closer.closeQuietly(plain));
        try {
            return conversation.run();
        } catch (IOException failed) {
            throw late.isDone() ? new SocketTimeoutException("no answer in time") : failed;
        } finally {
            late.cancel(false);
        }
    }
}
