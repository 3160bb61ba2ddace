package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A port of the test's loopback whose connections lead into a node's namespace, for a browser. */
public final class ForwardedPort implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    public ForwardedPort(NamespaceSockets sockets, InetSocketAddress target) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket outer = listener.accept();
                    Socket inner = sockets.client().socket();
                    inner.connect(target);
                    Thread.startVirtualThread(() -> copy(outer, inner));
                    Thread.startVirtualThread(() -> copy(inner, outer));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction has ended first.
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
