package org.bolabaden.outrider.core.haproxy.desired;

import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;

/**
 * The backends that {@code builtin:haproxy-http} renders beside a service's own. No service can have their names, since
 * a service's name has no colon.
 */
public final class AuxiliaryBackendNames {
    private static final String EDGE = ":edge";
    private static final String LOCAL = ":local";
    // The suffix of the backend that chooses among several edges; its servers follow those of the ":edge" backend.
    private static final String EDGES = ":edges";

    private AuxiliaryBackendNames() {}

    /**
     * Returns the name of the backend for a service's servers that are reached by URL while others are not. They need
     * another Host header.
     */
    public static String edge(String backend) {
        return backend + EDGE;
    }

    /** Returns the name of the backend that has only this node's servers. The service's own backend has them too. */
    public static String local(String backend) {
        return backend + LOCAL;
    }

    /** Returns the backends of a service that take its clients' requests. Those of peers go to {@link #local}. */
    public static Stream<String> forClients(String backend) {
        return Stream.of(backend, edge(backend));
    }

    /** Returns true if the backend is an auxiliary one, and so is not the backend of a service. */
    public static boolean isOne(String backend) {
        return backend.equals("outrider:nobody")
                || HopBackendNames.isOne(backend)
                || Stream.of(EDGE, EDGES, LOCAL, ":rate", ":tls").anyMatch(backend::endsWith);
    }
}
