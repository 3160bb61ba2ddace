package org.bolabaden.outrider.support.internals;

import io.netty.channel.Channel;
import io.netty.handler.traffic.GlobalTrafficShapingHandler;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.impl.HttpServerImpl;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.SSLOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.SslChannelProvider;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Vert.x's HTTP server, extended to count a connection before its TLS handshake. Vert.x itself reports a connection
 * only afterwards. It also takes connections while its certificate is being replaced.
 */
public final class PreTlsConnectionCountingServer extends HttpServerImpl {
    private final Predicate<Channel> admit;
    private volatile Optional<SslChannelProvider> renewed = Optional.empty();

    /** Creates a server that serves only the connections that {@code admit} takes. That must close the others. */
    public PreTlsConnectionCountingServer(Vertx vertx, HttpServerOptions options, Predicate<Channel> admit) {
        super((VertxInternal) vertx, options);
        this.admit = admit;
    }

    /**
     * Switches to the new options once they are ready. Vert.x's own method drops the connections that come until then.
     */
    @Override
    public Future<Boolean> updateSSLOptions(SSLOptions options, boolean force) {
        return createSSLHelper()
                .updateSslContext(new SSLOptions(options), true, vertx.getOrCreateContext())
                .map(update -> {
                    renewed = Optional.of(update.sslChannelProvider());
                    return true;
                });
    }

    @Override
    protected BiConsumer<Channel, SslChannelProvider> childHandler(
            ContextInternal context, SocketAddress address, GlobalTrafficShapingHandler shaping) {
        BiConsumer<Channel, SslChannelProvider> next = super.childHandler(context, address, shaping);
        return (channel, tls) -> {
            if (admit.test(channel)) {
                next.accept(channel, renewed.orElse(tls));
            }
        };
    }
}
