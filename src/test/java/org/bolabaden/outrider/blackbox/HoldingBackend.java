package org.bolabaden.outrider.blackbox;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** A web server on loopback that answers with its name. It holds a request for {@code /held} until it is released. */
final class HoldingBackend implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Semaphore released = new Semaphore(0);
    private final String name;
    private final HttpServer server;

    HoldingBackend(String name, String address, int port) throws IOException {
        this.name = name;
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(address), port), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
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
        byte[] body = name.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        released.release(released.getQueueLength());
        server.stop(0);
        threads.close();
    }
}
