package org.bolabaden.outrider.blackbox;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.support.http.PlainHttpServer;

/** Refuses whatever it is asked, and says it all back, as servers in trouble do: path, headers and body. */
final class EchoingServer implements AutoCloseable {
    private final PlainHttpServer server;
    private final Map<String, String> bodies = new ConcurrentHashMap<>();
    private final Map<String, String> requests = new ConcurrentHashMap<>();
    private final String own;

    /**
     * Listens on a free port.
     *
     * @param own what it says besides, in its body and where it redirects to
     */
    EchoingServer(String own) throws IOException {
        this.own = own;
        server = new PlainHttpServer(this::answer);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().toString();
        String place = path.replaceFirst("^(/[a-z0-9]*).*", "$1");
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
        bodies.merge(place, body, EchoingServer::joined);
        requests.merge(place, path + exchange.getRequestHeaders().values(), EchoingServer::joined);
        exchange.getResponseHeaders().set("Location", "http://127.0.0.1/" + own);
        PlainHttpServer.respond(
                exchange,
                status(path),
                "refused: " + own + path + exchange.getRequestHeaders().values() + body);
    }

    private static int status(String path) {
        if (path.startsWith("/redirect")) {
            return 302;
        }
        return path.startsWith("/ok") || path.startsWith("/v1/") ? 200 : 500;
    }

    // A test of minutes must not fill the memory.
    private static String joined(String before, String next) {
        return before.length() > 1_000_000 ? before : before + "\n" + next;
    }

    int port() {
        return server.port();
    }

    /** What was sent in bodies, by the first part of the path. */
    Map<String, String> bodies() {
        return bodies;
    }

    /** What was sent in paths and headers, where secrets belong. */
    Map<String, String> requests() {
        return requests;
    }

    @Override
    public void close() {
        server.close();
    }
}
