package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.Comparator;
import java.util.function.ToLongFunction;

/** The order in which Traefik asks the routers of one entry point. Pure. */
public final class RouterOrder {

    private RouterOrder() {}

    /** Orders the routers of one protocol. Of two with the same priority, Traefik may take either. */
    public static <T> Comparator<T> byPriority(ToLongFunction<T> priority) {
        return Comparator.comparingLong(priority).reversed();
    }

    /**
     * Returns true if a TCP router gets a connection before any HTTP router sees it. Priorities do not count between the two.
     *
     * @param httpNamesHost whether an HTTP router names the connection's host
     */
    public static boolean tcpComesFirst(Rule tcp, boolean tls, boolean httpNamesHost) {
        return !tls || (!httpNamesHost && !tcp.hosts().isEmpty());
    }

    /** Returns true for the TCP router that takes every connection. Without a priority of its own it is asked last. */
    public static boolean takesAllConnections(Router router) {
        return router.protocol() == Protocol.TCP && router.ruleText().strip().equals("HostSNI(`*`)");
    }
}
