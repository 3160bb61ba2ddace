package org.bolabaden.outrider.core.report.api.connections;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Limits the number of connections, in total and from one address. Connections are counted when they are accepted, so
 * that those with a stalled TLS handshake count too.
 */
public final class ConnectionCountLimit {
    /** The maximum number of connections in total. */
    static final int MAX_CONNECTIONS = 1_024;
    /**
     * The maximum number of connections from one address. A reverse proxy needs several, and a status page with an
     * event stream two.
     */
    static final int MAX_PER_ADDRESS = 128;

    private static final AttributeKey<ConnectionCountLimit> COUNTED =
            AttributeKey.valueOf(ConnectionCountLimit.class, "COUNTED");

    private final ConnectionEvictionPolicy<Channel> slots =
            new ConnectionEvictionPolicy<>(MAX_CONNECTIONS, MAX_PER_ADDRESS);

    /**
     * Counts a connection until it closes, and closes the one that it evicts. Returns false if the new connection
     * itself was evicted.
     */
    public boolean admit(Channel channel) {
        String address = channel.remoteAddress() instanceof InetSocketAddress remote && remote.getAddress() != null
                ? remote.getAddress().getHostAddress()
                : "unknown";
        channel.attr(COUNTED).set(this);
        Optional<Channel> evicted = slots.enter(address, channel);
        var _ = channel.closeFuture().addListener(closed -> slots.leave(channel));
        evicted.ifPresent(ConnectionTimeouts::hangUp);
        return evicted.filter(channel::equals).isEmpty();
    }

    /** Marks a connection as authenticated, so that it is never evicted. Any thread may call this. */
    static void proven(Channel channel) {
        ConnectionCountLimit counted = channel.attr(COUNTED).get();
        if (counted != null) {
            counted.slots.prove(channel);
        }
    }
}
