package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.bolabaden.outrider.support.process.SocketFile;

/** Passes the connections of a UNIX socket to a TCP port, because the JDK's HTTP server listens only on ports. */
final class SocketRelay {
    private SocketRelay() {}

    /** Listens at the path until this program ends. */
    static void start(Path path, InetSocketAddress server) throws IOException {
        SocketFile socket = SocketFile.listen(path);
        Thread.ofVirtual().name("demo-socket").start(() -> {
            while (socket.channel().isOpen()) {
                try {
                    relay(socket.channel().accept(), server);
                } catch (IOException failed) {
                    // Its clients then report that nothing answers at the path.
                    socket.close();
                }
            }
        });
    }

    private static void relay(SocketChannel client, InetSocketAddress server) throws IOException {
        SocketChannel upstream = SocketChannel.open(server);
        Thread.ofVirtual().start(() -> copy(client, upstream));
        Thread.ofVirtual().start(() -> copy(upstream, client));
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        try (from;
                to) {
            Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
        } catch (IOException closed) {
            // The other direction has ended the connection.
        }
    }
}
