package org.bolabaden.outrider.endtoend.rig;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocketFactory;

/** A server of HTTP/1.1 in the test's process that listens at all addresses of a node. */
public final class WebServer implements AutoCloseable {
    /** Answers the server's requests. */
    public interface Handler {
        /** The connection tells at which address the request came in, and from where. */
        HttpMessage answer(HttpMessage request, Socket connection);
    }

    private static final int TLS_HANDSHAKE = 0x16;

    private final ServerSocketChannel listener;
    private final Thread acceptor;
    private final Handler handler;
    private final Optional<SSLSocketFactory> tls;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    public WebServer(NamespaceSockets sockets, int port, Handler handler) throws IOException {
        this(sockets, new InetSocketAddress(port), handler);
    }

    WebServer(NamespaceSockets sockets, InetSocketAddress address, Handler handler) throws IOException {
        this(sockets, address, handler, Optional.empty());
    }

    WebServer(NamespaceSockets sockets, InetSocketAddress address, Handler handler, Optional<SSLSocketFactory> tls)
            throws IOException {
        this(sockets.server(), address, handler, tls);
    }

    /** Listens on this machine's own loopback. */
    public WebServer(String loopback, int port, Handler handler) throws IOException {
        this(ServerSocketChannel.open(), new InetSocketAddress(loopback, port), handler, Optional.empty());
    }

    private WebServer(
            ServerSocketChannel listener, InetSocketAddress address, Handler handler, Optional<SSLSocketFactory> tls)
            throws IOException {
        this.tls = tls;
        this.handler = handler;
        this.listener = listener;
        listener.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, 1024);
        acceptor = Thread.startVirtualThread(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket plain = listener.accept().socket();
                Socket connection = tls.isPresent() ? tls.get().createSocket(plain, null, true) : plain;
                connections.add(connection);
                Thread.startVirtualThread(() -> serve(connection));
            }
        } catch (IOException closed) {
            // The server was stopped.
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            connection.setTcpNoDelay(true);
            InputStream in = new BufferedInputStream(connection.getInputStream(), 2048);
            if (beginsWithHandshake(in)) {
                HttpMessage.answer(400, Map.of(), "").writeTo(connection.getOutputStream());
                return;
            }
            HttpMessage request;
            do {
                request = HttpMessage.readFrom(in, false);
                HttpMessage response = handler.answer(request, connection);
                String body = request.method().equals("HEAD") ? "" : response.body();
                new HttpMessage(response.firstLine(), response.headers(), body).writeTo(connection.getOutputStream());
            } while (!request.header("Connection").equalsIgnoreCase("close"));
        } catch (IOException gone) {
            // The client closed its connection.
        } finally {
            connections.remove(connection);
        }
    }

    private static boolean beginsWithHandshake(InputStream in) throws IOException {
        in.mark(1);
        int first = in.read();
        in.reset();
        return first == TLS_HANDSHAKE;
    }

    /** Stops listening and closes all connections, as a container that dies. */
    @Override
    public void close() {
        try {
            listener.close();
            // The port stays bound until the thread has left its accept.
            acceptor.join();
            for (Socket connection : connections) {
                connection.close();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
