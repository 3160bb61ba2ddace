package org.bolabaden.outrider.support.internals;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.Vertx;
import io.vertx.core.impl.CloseFuture;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.impl.VertxWrapper;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.impl.NetClientImpl;

/** A Vert.x whose TCP client passes what it reads through a filter, behind TLS. */
public final class TcpReadFilteringVertx extends VertxWrapper {
    private final ChannelHandler filter;

    public TcpReadFilteringVertx(Vertx vertx, ChannelHandler filter) {
        super((VertxInternal) vertx);
        this.filter = filter;
    }

    @Override
    public NetClient createNetClient(NetClientOptions options) {
        CloseFuture closing = new CloseFuture();
        NetClientImpl client = new NetClientImpl(delegate, null, options, closing) {
            @Override
            protected void initChannel(ChannelPipeline pipeline) {
                super.initChannel(pipeline);
                pipeline.addLast(filter);
            }
        };
        closing.add(client);
        delegate.closeFuture().add(closing);
        return client;
    }
}
