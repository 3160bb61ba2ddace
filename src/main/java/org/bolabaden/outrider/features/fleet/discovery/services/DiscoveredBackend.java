package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;

/**
 * A node's copy of a discovered route.
 *
 * @param backend the backend, whose node is the owner and whose address is the edge by which this node reaches it
 * @param route the key by which the owner reports it as healthy
 * @param copy whether its clients could go to another node
 * @param gone whether the owner's Traefik has lost the route
 * @param container the container behind the route; empty if it is another node's, or this node's Traefik does not show
 *     it now
 */
public record DiscoveredBackend(
        Backend backend, String route, boolean copy, boolean gone, Optional<RouteContainer> container) {

    /** Returns the backends of the routes that this node serves. Pure. */
    public static List<DiscoveredBackend> all(
            DiscoveredServicesMergeResult shared, Map<String, RouteContainer> containers) {
        return shared.routes().stream()
                .flatMap(route -> shared.registry().service(route.name()).stream()
                        .flatMap(service -> service.backends().stream())
                        .flatMap(backend -> of(backend, route, containers)))
                .toList();
    }

    private static Stream<DiscoveredBackend> of(
            Backend backend, FleetWideRoute route, Map<String, RouteContainer> containers) {
        return Stream.ofNullable(route.owners().get(backend.node()))
                .map(own -> new DiscoveredBackend(
                        backend,
                        own.key(),
                        route.owners().size() > 1,
                        own.gone().isPresent(),
                        backend.local() ? Optional.ofNullable(containers.get(own.key())) : Optional.empty()));
    }

    /** Returns true if services.yaml has no check for it, so that cheaper checks may stand in for its requests. */
    public boolean hasDefaultCheck() {
        return hasDefaultCheck(backend);
    }

    static boolean hasDefaultCheck(Backend backend) {
        return backend.check().schedule().maxWait().isPresent();
    }

    /**
     * Returns false if its check only connects to the owner's Traefik, since no request may or can reach the container.
     */
    public boolean isProbed() {
        return !(backend.check() instanceof HealthCheckDefinition.Tls
                || backend.check() instanceof HealthCheckDefinition.Tcp);
    }
}
