package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.impl.EnglishReasonPhraseCatalog;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.names.Endpoint;

/** The demo's requests. Each has a connection of its own and is never repeated, so no failure stays hidden. */
final class DemoRequestSender {
    private static final int TIMEOUT_MS = 5_000;

    private DemoRequestSender() {}

    /** Asks a node for a site. The demo's applications answer with the name of their own node. */
    static DemoResponse getSite(DemoNode node, String host) {
        return get(new Endpoint(node.address(), DemoNode.EDGE_PORT), host, "/");
    }

    /** Returns the body of a 200, or else the status. */
    static DemoResponse get(Endpoint server, String host, String path) {
        try (Socket socket = new Socket()) {
            connect(socket, server);
            HttpExchange exchange = new HttpExchange(socket);
            int status = exchange.send("GET", path, Map.of("Host", host), new byte[0]);
            return status == HttpStatus.SC_OK
                    ? new DemoResponse(true, new String(exchange.readAllBytes(), StandardCharsets.UTF_8).strip())
                    : new DemoResponse(
                            false, status + " " + EnglishReasonPhraseCatalog.INSTANCE.getReason(status, null));
        } catch (IOException failed) {
            return DemoResponse.NONE;
        }
    }

    private static void connect(Socket socket, Endpoint server) throws IOException {
        socket.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MS);
        socket.setSoTimeout(TIMEOUT_MS);
    }

    /**
     * Returns all that the server sends until it closes the connection, or empty text if the connection fails.
     * With {@code halfClose}, the client tells by the end of its stream that the server shall close after its response.
     */
    static String exchange(Endpoint server, String request, boolean halfClose) {
        try (Socket socket = new Socket()) {
            connect(socket, server);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            if (halfClose) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            return "";
        }
    }
}
