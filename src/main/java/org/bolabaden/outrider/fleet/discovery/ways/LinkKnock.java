package org.bolabaden.outrider.fleet.discovery.ways;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Endpoint;

/**
 * One connection to another node's edge, on which nothing is sent. It never blocks: the caller polls its outcome later.
 */
final class LinkKnock implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMillis(950);

    private final long begun = System.nanoTime();
    private final SocketChannel channel;
    private boolean refused;

    /**
     * Begins to connect to the edge.
     *
     * @param edge an IP address and a port
     * @throws IOException if this process gets no socket, which says nothing of the link
     */
    LinkKnock(Endpoint edge) throws IOException {
        channel = SocketChannel.open();
        try {
            channel.configureBlocking(false);
            channel.connect(new InetSocketAddress(InetAddress.ofLiteral(edge.host()), edge.port()));
        } catch (IOException noRoute) {
            refused = true;
        }
    }

    /** Returns whether the other node's Traefik accepted the test connection; empty while the attempt is pending. */
    Optional<Boolean> outcome() {
        try {
            if (refused || channel.finishConnect()) {
                return Optional.of(!refused);
            }
            return System.nanoTime() - begun < TIMEOUT.toNanos() ? Optional.empty() : Optional.of(false);
        } catch (IOException failed) {
            return Optional.of(false);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException ignored) {
            // Nothing was sent on the connection, so a failure to close it loses nothing.
        }
    }
}
