package org.bolabaden.outrider.features.fleet.traffic;

import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.report.traffic.EdgeRequests;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.support.observe.RequestCounts;

/** Gives the {@link RequestCounter} the requests that Traefik has counted, without the nodes' checks. */
public final class TraefikRequests implements EdgeRequests {
    private final TraefikClientRequestCounter traefikClients = new TraefikClientRequestCounter();
    private final TraefikMetricsExporter metrics;
    private final TraefikPoller poller;
    private final ProbeRequestCountExchange checks;
    private final HealthTracker health;

    public TraefikRequests(
            TraefikMetricsExporter metrics,
            TraefikPoller poller,
            ProbeRequestCountExchange checks,
            HealthTracker health) {
        this.metrics = metrics;
        this.poller = poller;
        this.checks = checks;
        this.health = health;
    }

    @Override
    public boolean isUp() {
        return metrics.isUp();
    }

    @Override
    public void refresh() {
        metrics.refresh();
    }

    @Override
    public Map<ServiceName, RequestCounts> grown(Registry registry) {
        return traefikClients.next(new TraefikClientRequestCounter.Input(
                registry,
                poller.running(),
                metrics.takeGrowth(),
                metrics.changedAt(),
                checks.take(),
                service -> isUnserved(registry, service),
                System.nanoTime()));
    }

    /** Returns true if no other node's Traefik has answered its last check from a router of the service. */
    private boolean isUnserved(Registry registry, ServiceName name) {
        return registry.service(name).stream()
                .flatMap(service -> service.backends().stream())
                .filter(backend -> !backend.local())
                .flatMap(backend -> health.of(backend.id()).flatMap(BackendHealth::last).stream())
                .noneMatch(result -> result.passed() || (result.status() != 0 && result.status() != HopHeaders.ABSENT));
    }
}
