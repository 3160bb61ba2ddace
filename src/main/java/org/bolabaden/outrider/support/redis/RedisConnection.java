package org.bolabaden.outrider.support.redis;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.internals.VertxLoops;
import org.jspecify.annotations.Nullable;

/**
 * One connection of the Vert.x Redis client to a Redis or a Sentinel. It has a client of its own that is closed with
 * it, so that a failed attempt leaves nothing behind. A server that answers nonsense, or what it was not asked, is
 * disconnected. To be used only on the event loop that opened it.
 */
public final class RedisConnection {
    static final String CLOSED = "the connection was closed";

    private final Vertx vertx;
    private final Redis client;
    private io.vertx.redis.client.@Nullable RedisConnection connection;
    private @Nullable PubSubDemultiplexer subscription;
    private @Nullable Throwable closedBy;
    private String[] lastCommand = {};
    private @Nullable Request lastRequest;
    private Consumer<List<String>> messages = message -> {};
    private Consumer<Throwable> end = why -> {};

    private RedisConnection(Vertx vertx, SocketAddress server, NetClientOptions options, int maxReplyBytes) {
        Context loop = vertx.getOrCreateContext();
        this.vertx = vertx;
        this.client = ReplySizeLimitedClientFactory.create(
                vertx,
                server,
                options,
                new ReplySizeLimitFilter(maxReplyBytes, why -> VertxLoops.emit(loop, why, this::ended)));
    }

    /**
     * Connects, and waits for the reply to the client's PING. The connect timeout of the options limits both
     * together.
     *
     * @param to an IP address and a port
     * @param maxReplyBytes bytes that a reply may have
     */
    public static Future<RedisConnection> open(
            Vertx vertx, SocketAddress to, NetClientOptions options, int maxReplyBytes) {
        RedisConnection connection = new RedisConnection(vertx, to, options, maxReplyBytes);
        return within(
                        vertx,
                        connection.whileOpen(connection.client.connect()),
                        Duration.ofMillis(options.getConnectTimeout()))
                .map(connection::connected)
                .onFailure(failed -> connection.close());
    }

    private RedisConnection connected(io.vertx.redis.client.RedisConnection made) {
        connection = made.handler(response -> heard(VertxResponseConverter.reply(response)))
                .exceptionHandler(this::ended);
        return this;
    }

    /**
     * Sets the handlers for published messages and for the end of the connection. The end is reported at most once, and
     * not after {@link #close()}.
     */
    public void listen(Consumer<List<String>> message, Consumer<Throwable> ending) {
        messages = message;
        end = ending;
    }

    /**
     * Sends a command, whose name is in capitals.
     *
     * @return fails with a {@link RedisErrorReplyException} when the server refuses, else with what ended the
     *     connection
     */
    public Future<Reply> ask(String... command) {
        if (connection == null || closedBy != null) {
            return Future.failedFuture(new IOException(CLOSED));
        }
        boolean subscribes = command[0].endsWith("SUBSCRIBE");
        if (subscribes && subscription == null) {
            subscription = new PubSubDemultiplexer(vertx, message -> messages.accept(message));
        }
        Future<Reply> sent = connection
                .send(request(command))
                .transform(done ->
                        closedBy == null ? VertxResponseConverter.outcome(done) : Future.failedFuture(closedBy));
        Future<Reply> pending = subscription == null ? sent : subscription.nextReply();
        if (subscription != null) {
            // On a subscribed connection, the client may take a published message for the reply, so PubSubDemultiplexer
            // tells
            // them apart. For SUBSCRIBE itself, success only means that the command was written.
            sent.onFailure(this::ended).onSuccess(subscribes ? written -> {} : this::heard);
        }
        return pending.compose(reply -> reply instanceof Reply.Refusal refusal
                ? Future.failedFuture(RedisErrorReplyException.of(refusal, command[0]))
                : Future.succeededFuture(reply));
    }

    /** A connection is mostly asked the same again, and the client searches all commands for each new request. */
    private Request request(String[] command) {
        if (lastRequest == null || !Arrays.equals(command, lastCommand)) {
            lastCommand = command.clone();
            lastRequest = Request.cmd(Command.create(command[0]));
            for (int i = 1; i < command.length; i++) {
                lastRequest.arg(command[i]);
            }
        }
        return lastRequest;
    }

    /** Sends a command with a time limit. After a {@link TimeoutException} the connection is no longer usable. */
    public Future<Reply> ask(Duration within, String... command) {
        return within(vertx, ask(command), within);
    }

    /** Returns a future that fails if the given one takes longer than the limit; a late result is dropped. */
    static <T> Future<T> within(Vertx vertx, Future<T> future, Duration limit) {
        Promise<T> promise = Promise.promise();
        long timer = vertx.setTimer(
                Math.max(1, limit.toMillis()),
                fired -> promise.tryFail(new TimeoutException("no answer within " + limit.toMillis() + " ms")));
        future.onComplete(done -> {
            vertx.cancelTimer(timer);
            var _ = done.succeeded() ? promise.tryComplete(done.result()) : promise.tryFail(done.cause());
        });
        return promise.future();
    }

    /** Replaces the result with the reason why the connection ended, if it has; the client would only say "closed". */
    private <T> Future<T> whileOpen(Future<T> result) {
        return result.transform(done -> closedBy == null ? result : Future.failedFuture(closedBy));
    }

    private void heard(Reply reply) {
        try {
            if (closedBy == null && (subscription == null || !subscription.take(reply))) {
                ended(new RedisProtocolException("it sends a reply without a request"));
            }
        } catch (RedisProtocolException flood) {
            ended(flood);
        }
    }

    private void ended(Throwable why) {
        if (closedBy == null) {
            shut(why);
            end.accept(why);
        }
    }

    /** Closes the connection. Commands that are still unanswered fail. */
    public void close() {
        if (closedBy == null) {
            shut(new IOException(CLOSED));
        }
    }

    private void shut(Throwable why) {
        closedBy = why;
        client.close();
        if (subscription != null) {
            subscription.fail(why);
        }
    }
}
