package org.bolabaden.outrider.alone;

import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Responds to the {@code agent-check} of one server, also while that server is dead. */
final class Agent {
    static final String ALL_WELL = "100% up";

    private volatile String text = ALL_WELL;

    record Reply(double at, int server, String text) {}

    Future<?> listen(Vertx vertx, String address, int port) {
        return vertx.createNetServer()
                .connectHandler(socket -> {
                    socket.exceptionHandler(reset -> socket.close());
                    socket.write(text + "\n").onComplete(written -> socket.close());
                })
                .listen(port, address);
    }

    void reply(String next) {
        text = next;
    }
}
