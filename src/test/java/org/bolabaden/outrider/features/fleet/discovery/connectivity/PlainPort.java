package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;

/** A port on the loopback that answers a ClientHello as an entry point without TLS does, and can be closed. */
public final class PlainPort implements AutoCloseable {
    public final Endpoint address = new Endpoint("127.0.0.1", FreePorts.next());
    final AtomicInteger answered = new AtomicInteger();
    private Optional<ServerSocket> server = Optional.empty();

    /** Takes connections and never answers, like a Traefik that hangs. */
    void hang() throws IOException {
        server = Optional.of(new ServerSocket(address.port(), 100, InetAddress.ofLiteral(address.host())));
    }

    public void open() throws IOException {
        hang();
        ServerSocket listening = server.orElseThrow();
        Thread.startVirtualThread(() -> {
            while (!listening.isClosed()) {
                try (Socket client = listening.accept()) {
                    if (client.getInputStream().read(new byte[1024]) > 0) {
                        answered.incrementAndGet();
                        client.getOutputStream()
                                .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    }
                } catch (IOException gone) {
                    // The client has reset the connection, or the port is closed.
                }
            }
        });
    }

    @Override
    public void close() throws IOException {
        if (server.isPresent()) {
            server.get().close();
        }
    }
}
