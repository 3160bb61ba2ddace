package org.bolabaden.outrider.support.redis;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Tells published messages from replies on a connection that has subscribed. The Vert.x client (4.5) does not: it waits
 * for no reply to SUBSCRIBE, so that a refusal goes unnoticed, and it takes a message for the reply to a PING
 * that is under way.
 */
final class PubSubDemultiplexer {
    private static final Set<String> MESSAGES = Set.of("message", "pmessage");
    // The most Pub/Sub messages that a server may send in a second. A hundred masters that fail over at once cause some
    // two thousand.
    private static final int MAX_MESSAGES = 10_000;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final Consumer<List<String>> listener;
    private final Queue<Promise<Reply>> waiting = new ArrayDeque<>();
    private int counted;

    PubSubDemultiplexer(Vertx vertx, Consumer<List<String>> listener) {
        this.vertx = vertx;
        this.listener = listener;
    }

    /** Returns a future for the server's reply to the command that the caller sends next. */
    Future<Reply> nextReply() {
        Promise<Reply> pending = Promise.promise();
        waiting.add(pending);
        return pending.future();
    }

    /**
     * Passes a Pub/Sub message to the listener, and any other reply to the oldest unanswered command. Returns false if
     * no command was waiting for that reply.
     */
    boolean take(Reply reply) throws RedisProtocolException {
        List<String> words = reply instanceof Reply.Several ? reply.words() : List.of();
        if (!words.isEmpty() && MESSAGES.contains(words.getFirst())) {
            count();
            listener.accept(words);
            return true;
        }
        Promise<Reply> pending = waiting.poll();
        return pending != null && pending.tryComplete(reply);
    }

    /** Fails every reply that is still waited for. */
    void fail(Throwable why) {
        for (Promise<Reply> pending = waiting.poll(); pending != null; pending = waiting.poll()) {
            pending.fail(why);
        }
    }

    private void count() throws RedisProtocolException {
        // Reset the count of messages per second by a timer instead of comparing times. The timer does not fire while a
        // backlog is read, so a flood is noticed even on a machine too slow to keep up.
        if (counted == 0) {
            vertx.setTimer(SECOND.toMillis(), fired -> counted = 0);
        }
        if (++counted > MAX_MESSAGES) {
            throw new RedisProtocolException("it publishes more than " + MAX_MESSAGES + " messages a second");
        }
    }
}
