package org.bolabaden.outrider.core.report.api.connections;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.support.http.PeerRoutes;
import org.bolabaden.outrider.support.internals.VertxHttpInternals;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.jspecify.annotations.Nullable;

/**
 * Closes connections that are idle or too slow. A request that arrives byte by byte looks busy to an idle timeout, so
 * time is measured here from the end of the last request, whatever has arrived since.
 *
 * <p>It also limits unsent responses. A response is written to memory at once, so that a stalled client holds no
 * thread, and all unsent responses share one limit. Beyond it, the connections that have been stalled longest are
 * closed.
 */
@ApplicationScoped
public class ConnectionTimeouts {
    /** The time limit from a new connection to the end of its first request's headers. */
    static final Duration FIRST_REQUEST_TIMEOUT = Duration.ofSeconds(10);
    /**
     * The time limit from the end of a request to the end of the next one's headers. Peers poll at least once a minute.
     */
    static final Duration NEXT_REQUEST_TIMEOUT = Duration.ofSeconds(75);
    /** The time limit for receiving a request's body, which is only a line or two. */
    static final Duration BODY_TIMEOUT = Duration.ofSeconds(10);
    /**
     * The time limit for a response. A reload takes up to a minute, and a client that has not read the response by this
     * time does not want it.
     */
    static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(3);

    /** The limit on the unsent bytes of all responses together: a quarter of the heap on the JVM. */
    static final long MAX_UNSENT = 16L << 20;
    /**
     * The unsent bytes of one response at which its writer has to wait: a scrape of about 10,000 backends. The total
     * exceeds {@link #MAX_UNSENT} before all {@link GetRequestConcurrencyLimit#AT_ONCE} writers wait.
     */
    static final int MAX_UNSENT_PER_RESPONSE = 8 << 20;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    // The pause while only peers ask. It is shorter than every time limit.
    private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(8);

    private final Vertx vertx;
    private final GetRequestConcurrencyLimit readerLimit;
    // Peers have their own queue, so that a busy reader cannot make another node take this one for dead.
    private final GetRequestConcurrencyLimit peerLimit;
    private final Map<HttpConnection, TrackedConnection> connections = new ConcurrentHashMap<>();
    // These two are guarded by this object's lock.
    private long timer = -1;
    private boolean pollsSoon;

    private record State(@Nullable HttpServerRequest first, boolean awaitsBody, boolean came, long sinceNanos) {}

    /** The bytes of a connection that its client has not read yet. */
    private record Unsent(HttpConnection connection, long bytes, long sinceNanos) {}

    /** The state of one connection: its unanswered requests, and when that state last changed. */
    private static final class TrackedConnection {
        private final Deque<HttpServerRequest> open = new ArrayDeque<>();
        private long sinceNanos = System.nanoTime();
        private boolean came;
        // Vert.x's isEnded() cannot replace this: it stays false at a route that reads no body.
        private @Nullable HttpServerRequest incomplete;

        synchronized void begin(HttpServerRequest request) {
            open.add(request);
            incomplete = request;
            came = true;
            sinceNanos = System.nanoTime();
        }

        synchronized void received(HttpServerRequest request) {
            if (request.equals(incomplete)) {
                incomplete = null;
            }
        }

        synchronized void end(HttpServerRequest request) {
            open.remove(request);
            received(request);
            sinceNanos = System.nanoTime();
        }

        // The request is queried outside this object's lock, to avoid a deadlock: the query takes the connection's
        // lock, which the end handler holds.
        boolean isOverdue(long nowNanos, boolean unsent) {
            State now = state();
            HttpServerRequest first = now.first();
            Duration timeout = first == null
                    ? unsent ? RESPONSE_TIMEOUT : now.came() ? NEXT_REQUEST_TIMEOUT : FIRST_REQUEST_TIMEOUT
                    : now.awaitsBody() ? BODY_TIMEOUT : RESPONSE_TIMEOUT;
            return !(first != null && GetRequestConcurrencyLimit.isStream(first.response()))
                    && nowNanos - now.sinceNanos() > timeout.toNanos();
        }

        boolean servesReader() {
            HttpServerRequest first = state().first();
            return first != null && !isOfPeer(first);
        }

        private synchronized State state() {
            HttpServerRequest first = open.peek();
            return new State(first, first != null && first.equals(incomplete), came, sinceNanos);
        }
    }

    public ConnectionTimeouts(Vertx vertx) {
        this.vertx = vertx;
        readerLimit = new GetRequestConcurrencyLimit(vertx);
        peerLimit = new GetRequestConcurrencyLimit(vertx);
    }

    /** Has the connections polled within a second. */
    private synchronized void pollSoon() {
        if (!pollsSoon) {
            pollWithin(POLL_INTERVAL);
        }
    }

    private synchronized void pollWithin(Duration time) {
        vertx.cancelTimer(timer);
        pollsSoon = time.equals(POLL_INTERVAL);
        timer = vertx.setTimer(TimerCoalescer.millisToNext(time), _ -> poll());
    }

    private void poll() {
        pollWithin(IDLE_POLL_INTERVAL);
        closeOverdue();
        long next = System.nanoTime() + IDLE_POLL_INTERVAL.toNanos();
        if (connections.entrySet().stream()
                .anyMatch(entry -> unsent(entry.getKey()) > 0
                        || entry.getValue().servesReader()
                        || entry.getValue().isOverdue(next, false))) {
            pollSoon();
        }
    }

    private static boolean isOfPeer(HttpServerRequest request) {
        return PeerRoutes.REPORT.equals(request.path());
    }

    /** Begins to track a new connection. */
    public void opened(HttpConnection connection) {
        connections.put(connection, new TrackedConnection());
        VertxHttpInternals.limitUnsent(connection, MAX_UNSENT_PER_RESPONSE);
        connection.closeHandler(closed -> {
            connections.remove(connection);
            pollSoon();
        });
        pollSoon();
    }

    /** Records a request whose headers are complete. */
    public void requested(RoutingContext context) {
        HttpServerRequest request = context.request();
        TrackedConnection tracked = connections.get(request.connection());
        if (tracked != null) {
            tracked.begin(request);
            context.addEndHandler(done -> tracked.end(request));
        }
        if (!isOfPeer(request)) {
            pollSoon();
        }
    }

    /** Records that a request has arrived whole, so that its response may take {@link #RESPONSE_TIMEOUT}. */
    public void received(HttpServerRequest request) {
        TrackedConnection tracked = connections.get(request.connection());
        if (tracked != null) {
            tracked.received(request);
        }
    }

    /** Marks the request's connection as authenticated, by a valid token or another proof. Any thread may call this. */
    public void proven(HttpServerRequest request) {
        ConnectionCountLimit.proven(VertxHttpInternals.channel(request.connection()));
    }

    /** Queues an API request, so that only a few are answered at once. Call it on the request's event loop. */
    public void enqueue(RoutingContext context) {
        (isOfPeer(context.request()) ? peerLimit : readerLimit).await(context);
    }

    private void closeOverdue() {
        long now = System.nanoTime();
        connections.forEach((connection, tracked) -> {
            if (tracked.isOverdue(now, unsent(connection) > 0)) {
                hangUp(connection);
            }
        });
        readerLimit.forgetGone();
        peerLimit.forgetGone();
        makeRoom();
    }

    /**
     * Makes room for another response, by closing stalled connections while the unsent bytes exceed the limit. Any
     * thread may call this.
     */
    void makeRoom() {
        long all = connections.keySet().stream()
                .mapToLong(ConnectionTimeouts::unsent)
                .sum();
        if (all <= MAX_UNSENT) {
            return;
        }
        List<Unsent> longestFirst = connections.entrySet().stream()
                .map(entry -> new Unsent(
                        entry.getKey(),
                        unsent(entry.getKey()),
                        entry.getValue().state().sinceNanos()))
                .filter(stalled -> stalled.bytes() > 0)
                .sorted(Comparator.comparingLong(Unsent::sinceNanos))
                .toList();
        for (Unsent stalled : longestFirst) {
            if (all > MAX_UNSENT) {
                hangUp(stalled.connection());
                all -= stalled.bytes();
            }
        }
    }

    /** Returns how many bytes of responses are waiting to be sent on the connection. */
    static long unsent(HttpConnection connection) {
        return unsent(VertxHttpInternals.channel(connection));
    }

    private static long unsent(Channel channel) {
        ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        return waiting == null ? 0 : waiting.totalPendingWriteBytes();
    }

    /**
     * Closes the channel directly. Vert.x's own close waits until all data is sent, which never happens with a stalled
     * client.
     */
    private static void hangUp(HttpConnection connection) {
        hangUp(VertxHttpInternals.channel(connection));
    }

    static void hangUp(Channel channel) {
        if (unsent(channel) > 0) {
            // Discard the unsent data, or the kernel would keep offering it to the client for minutes.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
        var _ = channel.close();
    }

    static boolean isOpen(HttpConnection connection) {
        return VertxHttpInternals.channel(connection).isActive();
    }
}
