package org.bolabaden.outrider.alone;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.ArrayDeque;
import java.util.Deque;

/** Sends requests to one frontend, at a fraction of a full HTTP client's CPU time. Confined to the event loop. */
final class FrontendClient {
    private final NetClient client;
    private final DrawnBackend backend;
    private final int port;
    private final Deque<NetSocket> idle = new ArrayDeque<>();

    FrontendClient(NetClient client, DrawnBackend backend, int port) {
        this.client = client;
        this.backend = backend;
        this.port = port;
    }

    /** Like a browser, it repeats a request if a kept connection closes without a response. */
    Future<Outcome> send(String request) {
        return idle.isEmpty()
                ? connectAndSend(request)
                : exchange(idle.pop(), request).recover(closed -> connectAndSend(request));
    }

    private Future<Outcome> connectAndSend(String request) {
        return client.connect(port, backend.frontAddress())
                .compose(socket -> exchange(socket, request))
                .otherwise(Outcome.FAILED);
    }

    private Future<Outcome> exchange(NetSocket socket, String request) {
        Promise<Outcome> outcome = Promise.promise();
        socket.exceptionHandler(reset -> socket.close());
        socket.closeHandler(closed -> {
            idle.remove(socket);
            outcome.tryFail("closed");
        });
        socket.handler(RecordParser.newDelimited("\r\n\r\n", head -> {
            String response = head.toString();
            if (backend.http() && response.contains("content-length: 0") && !response.contains("connection: close")) {
                idle.push(socket);
            } else {
                socket.close();
            }
            outcome.tryComplete(Outcome.of(response));
        }));
        socket.write(request);
        return outcome.future();
    }
}
