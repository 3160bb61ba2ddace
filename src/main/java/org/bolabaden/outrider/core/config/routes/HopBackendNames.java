package org.bolabaden.outrider.core.config.routes;

import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

/** The names of HAProxy's backends for the PROXY hop between nodes, and the header by which Traefik selects one. */
public final class HopBackendNames {
    /** The header by which Traefik selects a backend in HAProxy. {@link #request} makes its value. */
    public static final String HEADER = "X-Outrider-To";

    private static final String PREFIX = "outrider:hop:";

    /** The name of the backend in which a redeploy's requests wait, and of its stick table. */
    public static final String HOLD = PREFIX + "hold";

    private static final String DEAD = ":dead";

    private HopBackendNames() {}

    /** Returns the name of the HAProxy backend that leads to one node. */
    public static String ofNode(NodeName node, EntryPointScheme scheme, boolean http2) {
        return PREFIX + "node:" + node.value() + ":" + scheme.word() + (http2 ? ":h2" : "");
    }

    /**
     * Returns the name of the backend that stands in for one of {@link #ofNode} while its node is dead, and gives up at
     * once.
     */
    public static String whileDead(String ofNode) {
        return ofNode + DEAD;
    }

    /** Returns true for a name that {@link #whileDead} has made. */
    public static boolean isWhileDead(String backend) {
        return backend.startsWith(PREFIX + "node:") && backend.endsWith(DEAD);
    }

    /** Returns the name of the HAProxy backend that balances over the owners of one service. */
    public static String ofPool(ServiceName service, EntryPointScheme scheme) {
        return byHost(scheme) + service.value();
    }

    /**
     * Returns the name of the HAProxy backend that leads a sticky service's clients to the node of their cookie, or to
     * this one.
     */
    public static String ofSessions(ServiceName service, EntryPointScheme scheme) {
        return PREFIX + "sticky:" + scheme.word() + ":" + service.value();
    }

    /** Returns the name of the HAProxy backend that spreads the clients of this node's busy copy over all copies. */
    public static String ofShare(ServiceName service, EntryPointScheme scheme) {
        return PREFIX + "share:" + scheme.word() + ":" + service.value();
    }

    /**
     * Returns the name of the HAProxy backend for the WebSockets of a {@code one-at-a-time} service. The template
     * derives it likewise.
     */
    public static String ofWebSockets(ServiceName service, EntryPointScheme scheme) {
        return ofPool(service, scheme) + ":websockets";
    }

    /**
     * Returns the name of the HAProxy backend for the connections of a passthrough name, which is given with its port.
     */
    public static String ofRelay(String passthroughName) {
        return PREFIX + "passed:" + passthroughName;
    }

    /** Returns the prefix of a pool's name, to which HAProxy appends the request's host. */
    public static String byHost(EntryPointScheme scheme) {
        return PREFIX + "pool:" + scheme.word() + ":";
    }

    /** Returns whether an HAProxy backend belongs to the PROXY hop. */
    public static boolean isOne(String backend) {
        return backend.startsWith(PREFIX);
    }

    /**
     * Returns the value of X-Outrider-To, {@code key/node/pool}: a secret and the names of two HAProxy backends.
     * HAProxy uses {@code pool} if it exists and has a server that is up, and {@code node} otherwise.
     */
    public static String request(String key, String node, String pool) {
        return key + "/" + node + "/" + pool;
    }
}
