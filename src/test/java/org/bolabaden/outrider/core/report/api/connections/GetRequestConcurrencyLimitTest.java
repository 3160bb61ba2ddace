package org.bolabaden.outrider.core.report.api.connections;

import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Callers of a server that answers when the test says so. */
class GetRequestConcurrencyLimitTest {
    private final Vertx vertx = Vertx.vertx();
    private final GetRequestConcurrencyLimit limit = new GetRequestConcurrencyLimit(vertx);
    private final Queue<RoutingContext> begun = new ConcurrentLinkedQueue<>();
    private final List<Socket> callers = new ArrayList<>();
    private HttpServer server;

    @BeforeEach
    void listen() {
        Router router = Router.router(vertx);
        router.route().handler(limit::await);
        router.route().handler(begun::add);
        server = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket caller : callers) {
            caller.close();
        }
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private void ask(String method) throws IOException {
        Socket caller = new Socket("127.0.0.1", server.actualPort());
        callers.add(caller);
        caller.getOutputStream()
                .write((method + " / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
    }

    private void awaitBegun(int count) {
        await().until(() -> begun.size() == count);
    }

    /** Five ask, and the first of them are being answered. */
    private void fiveAsk() throws IOException {
        for (int i = 0; i < 5; i++) {
            ask("GET");
        }
        // Who wants something done does not wait, and comes after them.
        ask("PUT");
        await().until(() -> begun.stream()
                .anyMatch(context -> context.request().method().name().equals("PUT")));
        begun.removeIf(context -> context.request().method().name().equals("PUT"));
        awaitBegun(GetRequestConcurrencyLimit.AT_ONCE);
    }

    @Test
    void theNextIsAnsweredWhenOneHasHisAnswer() throws IOException {
        fiveAsk();

        begun.remove().end("answer");
        awaitBegun(2);
        begun.remove().end("answer");
        begun.remove().end("answer");
        awaitBegun(2);
    }

    @Test
    void aStreamMakesRoomWhenItBegins() throws IOException {
        fiveAsk();

        begun.remove()
                .response()
                .putHeader("Content-Type", "text/event-stream")
                .setChunked(true)
                .write("data: 1\n\n");

        awaitBegun(2);
    }

    @Test
    void whoGoesBeforeHeHasHisAnswerMakesRoom() throws IOException {
        fiveAsk();

        for (Socket caller : callers.subList(0, 5)) {
            caller.close();
        }
        ask("GET");

        await().until(() ->
                begun.stream().anyMatch(context -> !context.response().closed()));
    }
}
