package org.bolabaden.outrider.blackbox;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.bolabaden.outrider.support.http.PlainHttpServer;

/** A web server on loopback that answers with its name. It holds a request for {@code /held} until it is released. */
final class HoldingBackend implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Semaphore released = new Semaphore(0);
    private final String name;
    private final PlainHttpServer server;

    HoldingBackend(String name, String address, int port) throws IOException {
        this.name = name;
        server = new PlainHttpServer(address, port, this::answer);
    }

    int port() {
        return server.port();
    }

    /**
     * Runs a request that this server will hold. It gets a thread of its own, since the common pool may have only one.
     */
    CompletableFuture<String> inBackground(Supplier<String> request) {
        return CompletableFuture.supplyAsync(request, threads);
    }

    boolean isHolding() {
        return released.hasQueuedThreads();
    }

    void release() {
        released.release();
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().getPath().equals("/held")) {
            released.acquireUninterruptibly();
        }
        PlainHttpServer.respond(exchange, 200, name);
    }

    @Override
    public void close() {
        released.release(released.getQueueLength());
        server.close();
        threads.close();
    }
}
