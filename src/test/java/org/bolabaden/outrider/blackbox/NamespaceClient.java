package org.bolabaden.outrider.blackbox;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;

/**
 * Asks by plain HTTP from within a network namespace. It starts no program, since a test that waits asks many times a
 * second.
 */
final class NamespaceClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final NamespaceSockets sockets;

    NamespaceClient(Path namespace) {
        try {
            sockets = new NamespaceSockets(namespace);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    Sidecar.Response ask(String method, String url, Map<String, String> more, String body) {
        URI uri = URI.create(url);
        String target = uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
        Map<String, String> headers = new HashMap<>(more);
        headers.putAll(Map.of("Host", uri.getRawAuthority(), "Connection", "close"));
        try (Socket socket = sockets.client().socket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), TIMEOUT_MILLIS);
            new HttpMessage(method + " " + target + " HTTP/1.1", headers, body).writeTo(socket.getOutputStream());
            HttpMessage response = HttpMessage.readFrom(new BufferedInputStream(socket.getInputStream()), false);
            int status = Integer.parseInt(response.firstLine().split(" ", 3)[1]);
            return new Sidecar.Response(status, response.header("Content-Type"), response.body());
        } catch (IOException failed) {
            throw new AssertionError(method + " " + url + ": " + failed, failed);
        }
    }

    @Override
    public void close() {
        sockets.close();
    }
}
