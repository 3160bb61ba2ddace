package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * A service that has at most one primary.
 *
 * @param source how the primary is found
 * @param listed the service's backends by address; no other Redis server is ever connected to
 * @param ownHosts the hosts of the backends that run on this node
 */
public record SinglePrimaryService(
        ServiceName service, PrimaryDetectionMethod source, Map<Endpoint, BackendId> listed, Set<String> ownHosts) {
    public SinglePrimaryService {
        listed = Map.copyOf(listed);
    }

    /** Returns the service to watch, or empty if it has no primary. */
    public static Optional<SinglePrimaryService> of(Service service) {
        return service.primary()
                .map(source -> new SinglePrimaryService(service.name(), source, listed(service), ownHosts(service)));
    }

    private static Set<String> ownHosts(Service service) {
        return service.backends().stream()
                .filter(Backend::local)
                .map(backend -> backend.address().host())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Map<Endpoint, BackendId> listed(Service service) {
        return service.backends().stream()
                .collect(Collectors.toMap(Backend::address, Backend::id, (first, same) -> first));
    }
}
