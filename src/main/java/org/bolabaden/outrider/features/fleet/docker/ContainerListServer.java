package org.bolabaden.outrider.features.fleet.docker;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.process.SocketFile;

/**
 * Takes Traefik's requests for the list of containers from the {@link DockerFilter}, which sends no others. One
 * thread answers them in turn. If a request gets no answer, the filter asks Docker.
 */
public final class ContainerListServer implements AutoCloseable {
    /** Accepting fails at once for as long as the process lacks descriptors. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final SocketFile socket;
    private final Consumer<Response> handler;

    /** The way back to Traefik. */
    public interface Response {
        /**
         * Sends the list.
         *
         * @throws IOException if the filter has ceased to wait
         */
        void send(byte[] json) throws IOException;
    }

    /**
     * Starts to listen.
     *
     * @throws IOException if the socket cannot be made
     */
    public ContainerListServer(DockerFilter filter, Consumer<Response> handler) throws IOException {
        this.socket = SocketFile.listen(filter.listSocket());
        this.handler = handler;
        Thread.ofPlatform().name("container-list").daemon().start(this::accept);
    }

    private void accept() {
        while (socket.channel().isOpen()) {
            try {
                serve(socket.channel().accept());
            } catch (IOException gone) {
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private void serve(SocketChannel accepted) throws IOException {
        try (SocketChannel connection = accepted) {
            BufferedReader head = new BufferedReader(
                    new InputStreamReader(Channels.newInputStream(connection), StandardCharsets.ISO_8859_1));
            String line = head.readLine();
            while (line != null && !line.isEmpty()) {
                line = head.readLine();
            }
            if (line != null) {
                handler.accept(json -> send(Channels.newOutputStream(connection), json));
            }
        }
    }

    private static void send(OutputStream out, byte[] json) throws IOException {
        String head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: "
                + json.length + "\r\n\r\n";
        out.write(head.getBytes(StandardCharsets.ISO_8859_1));
        out.write(json);
    }

    @Override
    public void close() {
        socket.close();
    }
}
