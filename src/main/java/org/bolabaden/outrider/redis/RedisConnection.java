package org.bolabaden.outrider.redis;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * One connection to a Redis or a Sentinel: answers come in the order of the questions, and once it has subscribed, messages
 * between them. A server that answers nonsense, or what nobody asked for, is hung up on. To be used on the event loop that it
 * was opened on alone.
 */
public final class RedisConnection {
    private static final Set<String> MESSAGES = Set.of("message", "pmessage");
    // A hundred masters that fail over at once publish some two thousand within a second.
    private static final int MOST_MESSAGES = 10_000;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final NetClient client;
    private final NetSocket socket;
    private final ReplyReader replies;
    private final Queue<Question> asked = new ArrayDeque<>();
    private Consumer<List<String>> messages = message -> {};
    private Consumer<Throwable> end = why -> {};
    private boolean subscribed;
    private boolean closed;
    private long countedFrom;
    private int counted;

    private record Question(boolean login, Promise<Reply> answer) {}

    private RedisConnection(Vertx vertx, NetClient client, NetSocket socket, int most) {
        this.vertx = vertx;
        this.client = client;
        this.socket = socket;
        this.replies = new ReplyReader(most);
        socket.handler(this::received);
        socket.exceptionHandler(this::ended);
        socket.closeHandler(closing -> ended(new IOException("the connection was closed")));
    }

    /**
     * Connects, with a client of its own that is closed with the connection.
     *
     * @param most bytes that an answer may have
     */
    public static Future<RedisConnection> open(Vertx vertx, SocketAddress to, NetClientOptions options, int most) {
        NetClient client = vertx.createNetClient(options);
        return client.connect(to)
                .map(socket -> new RedisConnection(vertx, client, socket, most))
                .onFailure(refused -> client.close());
    }

    /**
     * Says what is to happen with published messages, and at the end, which comes once at the most and not after {@link
     * #close()}.
     */
    public void listen(Consumer<List<String>> message, Consumer<Throwable> ending) {
        messages = message;
        end = ending;
    }

    /** The IP address at which the server was reached. */
    public String remoteAddress() {
        return socket.remoteAddress().hostAddress();
    }

    /**
     * Asks.
     *
     * @return fails with a {@link RedisRefusedException} when the server refuses, else with what ended the connection
     */
    public Future<Reply> ask(String... words) {
        if (closed) {
            return Future.failedFuture(new IOException("the connection was closed"));
        }
        subscribed |= words[0].endsWith("SUBSCRIBE");
        Question question = new Question(words[0].equals("AUTH"), Promise.promise());
        asked.add(question);
        socket.write(command(words));
        return question.answer().future();
    }

    /** The same, and fails with a {@link TimeoutException} after that time; then the connection is of no more use. */
    public Future<Reply> ask(Duration within, String... words) {
        return within(vertx, ask(words), within);
    }

    /** The same, failed after that time; a late result is dropped. */
    static <T> Future<T> within(Vertx vertx, Future<T> future, Duration limit) {
        Promise<T> promise = Promise.promise();
        long timer = vertx.setTimer(
                Math.max(1, limit.toMillis()),
                fired -> promise.tryFail(new TimeoutException("no answer within " + limit.toMillis() + " ms")));
        future.onComplete(done -> vertx.cancelTimer(timer))
                .onSuccess(promise::tryComplete)
                .onFailure(promise::tryFail);
        return promise.future();
    }

    private static Buffer command(String... words) {
        Buffer command = Buffer.buffer("*" + words.length + "\r\n");
        for (String word : words) {
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            command.appendString("$" + bytes.length + "\r\n").appendBytes(bytes).appendString("\r\n");
        }
        return command;
    }

    private void received(Buffer bytes) {
        if (closed) {
            return;
        }
        try {
            replies.feed(ByteBuffer.wrap(bytes.getBytes()));
            Optional<Reply> next = replies.next();
            while (next.isPresent() && !closed) {
                take(next.get());
                next = replies.next();
            }
        } catch (RedisProtocolException nonsense) {
            ended(nonsense);
        }
    }

    private void take(Reply reply) throws RedisProtocolException {
        if (subscribed && reply instanceof Reply.Several several && isMessage(several)) {
            count();
            messages.accept(reply.words());
            return;
        }
        Question question = asked.poll();
        if (question == null) {
            throw new RedisProtocolException("it says what nobody asked for");
        }
        if (reply instanceof Reply.Refusal refusal) {
            question.answer().fail(RedisRefusedException.of(refusal, question.login()));
        } else {
            question.answer().complete(reply);
        }
    }

    private static boolean isMessage(Reply.Several several) {
        return !several.values().isEmpty()
                && MESSAGES.contains(several.values().getFirst().text());
    }

    private void count() throws RedisProtocolException {
        long now = System.nanoTime();
        if (now - countedFrom >= SECOND.toNanos()) {
            countedFrom = now;
            counted = 0;
        }
        counted++;
        if (counted > MOST_MESSAGES) {
            throw new RedisProtocolException("it publishes more than " + MOST_MESSAGES + " messages a second");
        }
    }

    private void ended(Throwable why) {
        if (!closed) {
            shut(why);
            end.accept(why);
        }
    }

    /** Hangs up; what was asked and not answered fails. */
    public void close() {
        if (!closed) {
            shut(new IOException("the connection was closed"));
        }
    }

    private void shut(Throwable why) {
        closed = true;
        client.close();
        for (Question question = asked.poll(); question != null; question = asked.poll()) {
            question.answer().fail(why);
        }
    }
}
