package org.bolabaden.outrider.core.report.api.connections;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.internals.UnixSocketServer;
import org.bolabaden.outrider.support.process.SocketFile;

/** The HTTP server for the commands on this node, with the file of its UNIX socket. */
public final class CliSocketServer {
    private static final long MAX_END_MILLIS = 500;

    private final UnixSocketServer server;
    private final ConnectionCountLimit connectionLimit = new ConnectionCountLimit();
    private Optional<SocketFile> file = Optional.empty();
    private Optional<Channel> listening = Optional.empty();

    public CliSocketServer(UnixSocketServer server) {
        this.server = server;
    }

    /**
     * Starts to accept connections at the path, and blocks until it does.
     *
     * @throws IOException when the socket cannot be opened
     */
    public void listen(Path path) throws IOException {
        SocketFile made = SocketFile.listen(path);
        ChannelFuture registered = server.accept(made.channel(), path, connectionLimit::admit);
        if (!registered.isSuccess()) {
            // Remove the socket, or commands would connect to one on which no server answers.
            made.close();
            throw new IOException(registered.cause());
        }
        file = Optional.of(made);
        listening = Optional.of(registered.channel());
    }

    /** Stops accepting connections and removes the socket. Open connections continue. */
    public void leave() {
        listening.ifPresent(channel -> channel.close().awaitUninterruptibly(MAX_END_MILLIS));
        file.ifPresent(SocketFile::close);
    }
}
