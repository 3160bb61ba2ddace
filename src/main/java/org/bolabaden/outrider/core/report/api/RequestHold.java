package org.bolabaden.outrider.core.report.api;

import io.vertx.core.http.HttpServerRequest;

/** Lets a feature keep a request waiting before it takes a worker. */
@FunctionalInterface
public interface RequestHold {
    /** Runs {@code next} when the request may go on. Both happen on the request's event loop. */
    void await(HttpServerRequest request, Runnable next);
}
