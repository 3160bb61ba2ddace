package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.support.names.Endpoint;

/** What the operator is told of a service that is closed for maintenance. */
@Singleton
public record MaintenanceBypassRemedy(
        HealthTracker healthTracker, CurrentRouting currentRouting, TraefikDrainProgress traefikSessions) {

    /**
     * Returns how the operator reaches the application past the proxies. Only its own node knows a container's address.
     */
    public Optional<String> bypass(Service service) {
        return service.route()
                .map(route -> traefikSessions.containers(route).stream()
                        .findFirst()
                        .map(url -> curl(
                                route.askedName(),
                                "https".equals(url.getScheme()),
                                Endpoint.of(url),
                                route.rule().contains("Path") ? route.path() : "/"))
                        .or(() -> service.backends().stream()
                                .filter(backend -> !backend.local())
                                .findFirst()
                                .map(backend -> "'outrider drains' on " + backend.node() + " prints"
                                        + " a curl command that bypasses the maintenance page")))
                .orElseGet(() -> service.backends().stream()
                        .findFirst()
                        .map(backend -> curl(host(service), backend.tls(), backend.address(), "/")));
    }

    private static String host(Service service) {
        return service.hosts().stream()
                .map(host -> HostPattern.sample(host.text()))
                .findFirst()
                .orElse(service.name().value());
    }

    private static String curl(String host, boolean tls, Endpoint server, String path) {
        return "curl -H 'Host: " + host + "' -H 'X-Forwarded-Proto: https' " + (tls ? "-k 'https" : "'http") + "://"
                + server + path.replace("'", "%27") + "'";
    }

    /** Returns true if that node's proxy can reach the application without another node's Traefik. */
    public boolean isReachedBy(Service service, NodeName node) {
        return service.route().isEmpty()
                || Stream.ofNullable(currentRouting.reported().get(node))
                        .flatMap(routes -> routes.localOnly().stream())
                        .anyMatch(router ->
                                router.host().equals(service.route().get().host()))
                || service.backends().stream()
                        .filter(backend -> backend.node().equals(node))
                        .flatMap(backend -> healthTracker.of(backend.id()).stream())
                        .anyMatch(health -> health.verdict().status() != BackendVerdict.Status.ABSENT);
    }
}
