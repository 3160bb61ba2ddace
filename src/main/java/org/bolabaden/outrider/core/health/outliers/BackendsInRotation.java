package org.bolabaden.outrider.core.health.outliers;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.ServiceName;

/** Says to which backends the proxies send requests, which outlier detection needs to read their counters. */
public interface BackendsInRotation {
    /** Returns a number that changes whenever the rotation does. */
    long sequence();

    Map<ServiceName, ? extends Pool> services();

    /** Returns true if this node's container with Traefik's labels can share the clients of that service. */
    boolean canShare(ServiceName service);

    /** The backends of one service that are in rotation. */
    interface Pool {
        Service service();

        /** Returns the backends that may get new requests. */
        Stream<Backend> ready();

        /** Returns the ready backends, and those that are only held back for flapping or as outliers. */
        Stream<Backend> readyOrHeld();

        /** Returns true if at most one backend may have sessions. */
        boolean singlePrimary();

        /** Returns why the events of all the service's backends are muted; empty unless all are. */
        Optional<String> allMuted();
    }
}
