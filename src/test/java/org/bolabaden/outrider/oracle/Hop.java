package org.bolabaden.outrider.oracle;

/** How the nodes of a fleet are set up to pass requests on. */
enum Hop {
    /** Each node has a HAProxy, and takes the PROXY protocol from the others. */
    PROXY,
    /** No node has a HAProxy. */
    HEADERS,
    /**
     * The first node has both, the second takes the PROXY protocol and has no HAProxy, the third has only a HAProxy.
     */
    MIXED,
    /** As {@link #PROXY}, until the hops are proven. Then the second node's HAProxy is killed. */
    HAPROXY_DEAD;

    boolean hasHaproxy(int node) {
        return this != HEADERS && !(this == MIXED && node == 2);
    }

    boolean takesProxyProtocol(int node) {
        return this != HEADERS && !(this == MIXED && node == 3);
    }

    boolean losesHaproxy(int node) {
        return this == HAPROXY_DEAD && node == 2;
    }
}
