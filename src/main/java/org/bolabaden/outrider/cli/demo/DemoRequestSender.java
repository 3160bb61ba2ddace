package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.bolabaden.outrider.support.names.Endpoint;

/** The demo's requests. Each has a connection of its own and is never repeated, so no failure stays hidden. */
final class DemoRequestSender {
    private static final int TIMEOUT_MS = 5_000;

    private DemoRequestSender() {}

    /** Asks a node for a site. The demo's applications answer with the name of their own node. */
    static DemoResponse getSite(DemoNode node, String host) {
        return get(new Endpoint(node.address(), DemoNode.EDGE_PORT), host, "/");
    }

    /** Returns the body of a 200, or else the status. HTTP/1.0 has no chunks. */
    static DemoResponse get(Endpoint server, String host, String path) {
        String[] parts = exchange(server, "GET " + path + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n")
                .split("\r\n\r\n", 2);
        if (parts.length < 2) {
            return DemoResponse.NONE;
        }
        String status = parts[0].lines().findFirst().orElse("").replaceFirst("^HTTP/1.. ", "");
        return status.startsWith("200") ? new DemoResponse(true, parts[1].strip()) : new DemoResponse(false, status);
    }

    /** Returns all that the server sends until it closes the connection, or empty text if the connection fails. */
    static String exchange(Endpoint server, String request) {
        return exchange(server, request, false);
    }

    /**
     * With {@code halfClose}, the client tells by the end of its stream that the server shall close after its response.
     */
    static String exchange(Endpoint server, String request, boolean halfClose) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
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
