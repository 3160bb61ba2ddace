package org.bolabaden.outrider.report.stages;

import java.util.Optional;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.HostPattern;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.support.names.Endpoint;

/** What the operator is told of a service that is closed for maintenance. */
public record MaintenanceBypassRemedy(Stages stages, Service service) {

    /**
     * Returns how the operator reaches the application past the proxies. Only its own node knows a container's address.
     */
    public Optional<String> bypass() {
        return service.route()
                .map(route -> stages.traefikSessions().containers(stages, route).stream()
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
                        .map(backend -> curl(host(), backend.tls(), backend.address(), "/")));
    }

    private String host() {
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
    public boolean isReachedBy(NodeName node) {
        return service.route().isEmpty()
                || service.backends().stream()
                        .filter(backend -> backend.node().equals(node))
                        .flatMap(backend -> stages.health().of(backend.id()).stream())
                        .anyMatch(health -> health.verdict().status() != BackendVerdict.Status.ABSENT);
    }
}
