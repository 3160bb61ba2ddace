package org.bolabaden.outrider.support.internals;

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
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Vert.x's HTTP server on a UNIX socket. Vert.x itself listens on one only with a native transport, which the
 * executable lacks, so Netty's portable channel accepts the connections and hands them over. Their remote address is
 * set to the socket's path, which tells them from all other connections.
 */
public final class UnixSocketServer extends HttpServerImpl {
    public UnixSocketServer(Vertx vertx, HttpServerOptions options) {
        super((VertxInternal) vertx, options);
    }

    /**
     * Starts to accept connections, and blocks until that has succeeded or failed.
     *
     * @param bound listens at the path
     * @param admit says whether a connection is served, and closes it otherwise
     */
    public ChannelFuture accept(ServerSocketChannel bound, Path path, Predicate<Channel> admit) {
        SocketAddress address = SocketAddress.domainSocketAddress(path.toString());
        ContextInternal context = vertx.getOrCreateContext();
        BiConsumer<Channel, SslChannelProvider> connected = childHandler(context, address, null);
        return new ServerBootstrap()
                .group(vertx.getAcceptorEventLoopGroup(), context.nettyEventLoop())
                .channelFactory(() -> new NioServerDomainSocketChannel(bound))
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.attr(ConnectionBase.REMOTE_ADDRESS_OVERRIDE).set(address);
                        if (admit.test(channel)) {
                            connected.accept(channel, null);
                        }
                    }
                })
                .register()
                .awaitUninterruptibly();
    }
}
