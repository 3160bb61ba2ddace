package org.bolabaden.outrider.core.report.api.connections;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * Limits how many GET requests are answered at once. Two run, and the others wait without a thread. Eight workers that
 * write metrics would take a small machine's CPU from the health checks and the liveness probe.
 */
final class GetRequestConcurrencyLimit {
    /** The number of responses that are produced at the same time. */
    static final int AT_ONCE = 2;

    // A slow client is polled at growing intervals between these bounds, so that a thousand stalled clients cost the
    // event loop almost nothing.
    private static final Backoff POLLS = new Backoff(Duration.ofMillis(50), Duration.ofMillis(1_600));

    private record Waiting(RoutingContext context, Context loop) {}

    private final Vertx vertx;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Set<RoutingContext> running = Collections.newSetFromMap(new IdentityHashMap<>());

    GetRequestConcurrencyLimit(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Queues a request until a slot for answering is free and the client has read its earlier responses, so a client
     * that reads nothing is sent little. Call it on the request's event loop.
     */
    void await(RoutingContext context) {
        await(context, 1);
    }

    private void await(RoutingContext context, int attempt) {
        if (!context.request().method().equals(HttpMethod.GET)) {
            context.next();
        } else if (ConnectionTimeouts.unsent(context.request().connection()) > 0) {
            vertx.setTimer(POLLS.after(attempt).toMillis(), later -> await(context, attempt + 1));
        } else {
            synchronized (this) {
                waiting.add(new Waiting(context, vertx.getOrCreateContext()));
            }
            next();
        }
    }

    /** Frees the slots of requests whose clients disconnected mid-response, so that queued requests can run. */
    void forgetGone() {
        synchronized (this) {
            running.removeIf(
                    context -> !ConnectionTimeouts.isOpen(context.request().connection()));
        }
        next();
    }

    private synchronized void next() {
        while (running.size() < AT_ONCE && !waiting.isEmpty()) {
            Waiting first = waiting.remove();
            running.add(first.context());
            first.loop().runOnContext(now -> answer(first.context()));
        }
    }

    private void answer(RoutingContext context) {
        if (context.response().closed()) {
            done(context);
            return;
        }
        context.addEndHandler(ended -> done(context));
        context.addHeadersEndHandler(written -> {
            // An event stream frees its slot for the next queued request, because it never ends and costs almost
            // nothing.
            if (isStream(context.response())) {
                done(context);
            }
        });
        context.next();
    }

    private void done(RoutingContext context) {
        synchronized (this) {
            running.remove(context);
        }
        next();
    }

    /** Returns whether the response is an event stream, which ends only when its client disconnects. */
    static boolean isStream(HttpServerResponse response) {
        String type = response.headers().get(HttpHeaders.CONTENT_TYPE);
        return type != null && type.startsWith("text/event-stream");
    }
}
