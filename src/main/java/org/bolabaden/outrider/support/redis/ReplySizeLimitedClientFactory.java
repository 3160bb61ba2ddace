package org.bolabaden.outrider.support.redis;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisOptions;
import org.bolabaden.outrider.support.internals.TcpReadFilteringVertx;

/**
 * Makes a Vert.x Redis client for one connection, with a {@link ReplySizeLimitFilter} between the socket and the
 * client's parser.
 *
 * <p>The client (4.5) has no option for a filter, but it asks Vert.x for its TCP client. It is therefore given a Vert.x
 * whose TCP client adds the filter, behind TLS.
 */
final class ReplySizeLimitedClientFactory {
    // The most commands that may await a reply on one connection; the Vert.x client reserves a slot for each. A
    // Sentinel gets a few commands for each of its masters at once.
    private static final int MAX_OPEN_REQUESTS = 4096;
    private static final int NEVER = -1;

    private ReplySizeLimitedClientFactory() {}

    /**
     * Creates the client, which has not connected yet.
     *
     * @param to an IP address and a port
     */
    static Redis create(Vertx vertx, SocketAddress to, NetClientOptions tcp, ReplySizeLimitFilter filter) {
        String host = to.host().contains(":") ? "[" + to.host() + "]" : to.host();
        RedisOptions options = new RedisOptions()
                .setConnectionString((tcp.isSsl() ? "rediss://" : "redis://") + host + ":" + to.port())
                .setNetClientOptions(tcp)
                // Without negotiation the client greets with PING and keeps to RESP2. After HELLO it hangs on an
                // unexpected error.
                .setProtocolNegotiation(false)
                .setMaxWaitingHandlers(MAX_OPEN_REQUESTS)
                .setMaxPoolSize(1)
                .setPoolCleanerInterval(NEVER)
                .setPoolRecycleTimeout(NEVER);
        return Redis.createClient(new TcpReadFilteringVertx(vertx, filter), options);
    }
}
