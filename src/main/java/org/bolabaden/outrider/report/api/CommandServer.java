package org.bolabaden.outrider.report.api;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.impl.HttpServerImpl;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.net.impl.SslChannelProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Vert.x's HTTP server on a UNIX socket. Vert.x itself listens on one only with a native transport, which the
 * executable lacks, so Netty's portable channel accepts the connections and hands them over. Their remote address is
 * set to the socket's path, which tells them from all other connections.
 */
final class CommandServer extends HttpServerImpl {
    private static final long LONGEST_END_MILLIS = 500;

    private final AcceptedConnections arrivals = new AcceptedConnections();
    private Optional<SocketFile> file = Optional.empty();
    private Optional<Channel> listening = Optional.empty();

    CommandServer(Vertx vertx, HttpServerOptions options) {
        super((VertxInternal) vertx, options);
    }

    /**
     * Starts to accept connections at the path, and blocks until it does.
     *
     * @throws IOException when the socket cannot be opened
     */
    void listen(Path path) throws IOException {
        SocketFile made = SocketFile.listen(path);
        SocketAddress address = SocketAddress.domainSocketAddress(path.toString());
        ContextInternal context = vertx.getOrCreateContext();
        BiConsumer<Channel, SslChannelProvider> connected = childHandler(context, address, null);
        ChannelFuture registered = new ServerBootstrap()
                .group(vertx.getAcceptorEventLoopGroup(), context.nettyEventLoop())
                .channelFactory(() -> new NioServerDomainSocketChannel(made.channel()))
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.attr(ConnectionBase.REMOTE_ADDRESS_OVERRIDE).set(address);
                        if (arrivals.admit(channel)) {
                            connected.accept(channel, null);
                        }
                    }
                })
                .register()
                .awaitUninterruptibly();
        if (!registered.isSuccess()) {
            // Remove the socket, or commands would connect to one on which no server answers.
            made.close();
            throw new IOException(registered.cause());
        }
        file = Optional.of(made);
        listening = Optional.of(registered.channel());
    }

    /** Stops accepting connections and removes the socket. Open connections continue. */
    void leave() {
        listening.ifPresent(channel -> channel.close().awaitUninterruptibly(LONGEST_END_MILLIS));
        file.ifPresent(SocketFile::close);
    }
}
