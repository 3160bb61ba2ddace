package org.bolabaden.outrider.support.internals;

import io.netty.channel.Channel;
import io.quarkus.vertx.http.runtime.VertxHttpRecorder;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.impl.RoutingContextInternal;

/** What a listener of our own needs of connections and requests, beyond their public interfaces. */
public final class VertxHttpInternals {
    private VertxHttpInternals() {}

    /** Returns the handler that leads a request to Quarkus' filters and routes. */
    public static Handler<HttpServerRequest> quarkusRoutes() {
        return VertxHttpRecorder.getRootHandler();
    }

    public static Channel channel(HttpConnection connection) {
        return ((ConnectionBase) connection).channel();
    }

    /** Sets the number of unsent bytes at which the connection's writer has to wait. */
    public static void limitUnsent(HttpConnection connection, int bytes) {
        ((ConnectionBase) connection).doSetWriteQueueMaxSize(bytes);
    }

    /** Gives the routes a body that has been read already. */
    public static void setBody(RoutingContext context, Buffer body) {
        ((RoutingContextInternal) context).setBody(body);
    }
}
