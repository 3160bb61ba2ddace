package org.bolabaden.outrider.core.report.api.connections;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import org.bolabaden.outrider.support.internals.VertxHttpInternals;

/**
 * Reads a whole request before it is handled. Quarkus has a worker read the body as it arrives, so eight requests that
 * never end would hold all eight workers.
 */
public final class RequestBuffering {
    /**
     * The body limit, equal to quarkus.http.limits.max-body-size, which refuses a request that announces a larger body.
     */
    private static final int MAX_BODY = 64 * 1024;

    private RequestBuffering() {}

    /**
     * Continues once the whole request has arrived.
     *
     * @param whole runs on the request's event loop
     * @param tooLarge runs instead if the body exceeds the limit
     */
    public static void await(RoutingContext context, Runnable whole, Runnable tooLarge) {
        HttpServerRequest request = context.request();
        if (isAnnouncedTooLarge(request)) {
            whole.run();
            return;
        }
        Buffer body = Buffer.buffer();
        request.handler(part -> {
            boolean fits = body.length() <= MAX_BODY;
            body.appendBuffer(part);
            if (fits && body.length() > MAX_BODY) {
                request.pause();
                tooLarge.run();
            }
        });
        request.endHandler(end -> {
            VertxHttpInternals.setBody(context, body);
            whole.run();
        });
        request.resume();
    }

    private static boolean isAnnouncedTooLarge(HttpServerRequest request) {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        return length != null && (!length.matches("[0-9]{1,9}") || Integer.parseInt(length) > MAX_BODY);
    }
}
