package org.bolabaden.outrider.registry;

/** What the backends of the PROXY hop are called in HAProxy, and how Traefik asks for one of them. */
public final class HopNames {
    /** The header with which Traefik asks HAProxy. Its value is made by {@link #request}. */
    public static final String HEADER = "X-Outrider-To";

    private static final String PREFIX = "outrider:hop:";

    private HopNames() {}

    /** The backend that leads to one node. */
    public static String ofNode(NodeName node, EdgeScheme scheme, boolean http2) {
        return PREFIX + "node:" + node.value() + ":" + scheme.word() + (http2 ? ":h2" : "");
    }

    /** The backend that chooses among the owners of one service. */
    public static String ofPool(ServiceName service, EdgeScheme scheme) {
        return byHost(scheme) + service.value();
    }

    /** The name of a pool without its service. HAProxy completes it with the request's host. */
    public static String byHost(EdgeScheme scheme) {
        return PREFIX + "pool:" + scheme.word() + ":";
    }

    /** Whether that backend of HAProxy belongs to the hop. */
    public static boolean isOne(String backend) {
        return backend.startsWith(PREFIX);
    }

    /** Asks for the pool while HAProxy has it and one of its servers is up, and else for the node. */
    public static String request(String key, String node, String pool) {
        return key + "/" + node + "/" + pool;
    }
}
