package org.bolabaden.outrider.core.health.outliers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.Trigger;

/**
 * What Traefik and the other nodes know of the responses to clients.
 * No method blocks.
 */
public interface EdgeResponses extends Trigger {
    /** Returns the latest counters of Traefik's services, by their full names. */
    Optional<Map<String, ResponseCounts>> ofServices();

    /** Returns the latest counters of the user's routers, by their short names. */
    Optional<Map<String, ResponseCounts>> ofRouters();

    /** Has those counters read soon. */
    void readSoon();

    /** Returns the services under which Traefik counts the requests of each router of another provider. */
    Map<String, List<String>> routers();

    /** Returns the services whose copies may let in different clients. */
    Set<ServiceName> unlikeAccessControl();

    SaturatedBackendAnnouncements fullCopies();
}
