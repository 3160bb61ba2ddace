package org.bolabaden.outrider.core.haproxy;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.support.http.PlainHttpServer;

/** An HTTP server on loopback that answers with its name, a number counting forwarded requests, and their headers. */
public final class EchoServer implements AutoCloseable {
    private final PlainHttpServer server;
    private final String name;
    private final AtomicInteger requests = new AtomicInteger();

    public EchoServer(String name) throws IOException {
        this(name, "127.0.0.1");
    }

    /** One on another address of loopback, which Outrider does not take for this machine's. */
    EchoServer(String name, String address) throws IOException {
        this.name = name;
        server = new PlainHttpServer(address, 0, this::answer);
    }

    private void answer(HttpExchange exchange) throws IOException {
        boolean check = exchange.getRequestHeaders().get("X-Forwarded-For") == null;
        StringBuilder body = new StringBuilder(name + " " + (check ? 0 : requests.incrementAndGet()) + "\n");
        exchange.getRequestHeaders()
                .forEach((header, values) -> body.append(header)
                        .append(": ")
                        .append(String.join(" | ", values))
                        .append('\n'));
        if (exchange.getRequestURI().getPath().startsWith("/private")) {
            exchange.getResponseHeaders().add("Set-Cookie", "session=1");
        }
        PlainHttpServer.respond(exchange, 200, body.toString());
    }

    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
    }
}
