package org.bolabaden.outrider.support.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/**
 * The tests' web server for all that speak plain HTTP, with kept connections. It listens at once, and runs each request on a
 * thread of its own. {@code TestingHttpServer} is for responses that break the protocol.
 */
public final class PlainHttpServer implements AutoCloseable {

    private static final int BACKLOG = 1_024;

    private final HttpServer server;

    /** Listens at a free port of the loopback. */
    public PlainHttpServer(HttpHandler handler) {
        this("127.0.0.1", 0, handler);
    }

    /** Listens at that port; 0 picks a free one. */
    public PlainHttpServer(String address, int port, HttpHandler handler) {
        try {
            server = HttpServer.create(new InetSocketAddress(address, port), BACKLOG, "/", handler);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    /** Gives the requests below that path to another handler. */
    public PlainHttpServer below(String path, HttpHandler handler) {
        server.createContext(path, handler);
        return this;
    }

    /** Sends a whole response, and ends the exchange. */
    public static void respond(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = exchange.getRequestMethod().equals("HEAD") ? new byte[0] : body.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            if (bytes.length > 0) {
                exchange.getResponseBody().write(bytes);
            }
        }
    }

    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
